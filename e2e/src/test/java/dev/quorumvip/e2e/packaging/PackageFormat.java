package dev.quorumvip.e2e.packaging;

/** What a user types on a machine that has the packages in the working directory; see docs/getting-started/INSTALL.md and docs/machines/UPGRADE.md. */
enum PackageFormat {
    DEB(
            "apt install --yes ./quorumvip_*.deb",
            "apt install --yes --reinstall ./quorumvip_*.deb",
            "apt remove --yes quorumvip"),

    /** With rpm itself, on a Debian machine: what the package asks for is there, but rpm does not know of it. */
    RPM(
            "rpm --install --nodeps ./quorumvip-*.rpm",
            "rpm --upgrade --nodeps --force ./quorumvip-*.rpm",
            "rpm --erase quorumvip"),

    TAR(
            "tar -C / --keep-directory-symlink -xzf quorumvip-*.tar.gz && /opt/quorumvip/setup/after-install",
            "/opt/quorumvip/setup/before-install upgrade && rm -r /opt/quorumvip"
                    + " && tar -C / --keep-directory-symlink -xzf quorumvip-*.tar.gz && /opt/quorumvip/setup/after-install",
            "/opt/quorumvip/setup/before-remove remove"
                    + " && rm -r /opt/quorumvip /usr/bin/quorumvip /usr/lib/systemd/system/quorumvip*");

    private final String install;
    private final String upgrade;
    private final String remove;

    PackageFormat(String install, String upgrade, String remove) {
        this.install = install;
        this.upgrade = upgrade;
        this.remove = remove;
    }

    String install() {
        return install;
    }

    /** To the same release: the packages' scripts run as for a newer one. */
    String upgrade() {
        return upgrade;
    }

    /** Keeps configuration and data. */
    String remove() {
        return remove;
    }

    /** Leaves nothing. */
    String purge() {
        return this == DEB
                ? "apt purge --yes quorumvip"
                : remove + " && rm -r /etc/quorumvip /var/lib/quorumvip && userdel quorumvip";
    }
}
