# bin/package lays out the files, and defines tree, package_version and glibc.

# The files stay as they are: the ahead-of-time cache is valid only for these.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w3.zstdio
%global use_source_date_epoch_as_buildtime 1
%global _buildhost quorum-vip

Name: quorumvip
Version: %{package_version}
Release: 1
Summary: Virtual IP that is on exactly one of a set of Linux machines
License: Apache-2.0
Packager: quorum-vip <quorum-vip@users.noreply.github.com>
# The libraries of the Java runtime are private, and libpcap is loaded at run time.
AutoReqProv: no
Requires: libc.so.6(GLIBC_%{glibc})(64bit)
Requires: libstdc++.so.6()(64bit)
Requires: libz.so.1()(64bit)
Requires: libpcap.so.1()(64bit)
Requires: shadow-utils

%description
quorum-vip moves it to another machine in well under a second when its holder
dies, and never has it on two. The machines decide among themselves; nothing
else is needed. Brings its own Java runtime.

%install
cp -a "%{tree}/opt" "%{tree}/usr" "%{buildroot}"

%pre -f "%{tree}/opt/quorumvip/setup/before-install"

%post -f "%{tree}/opt/quorumvip/setup/after-install"

%preun -f "%{tree}/opt/quorumvip/setup/before-remove"

%postun -f "%{tree}/opt/quorumvip/setup/after-remove"

%files
%defattr(-,root,root)
/opt/quorumvip
/usr/bin/quorumvip
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/*
/usr/share/doc/quorumvip
/usr/share/fish/vendor_completions.d/*
/usr/share/man/man8/*
/usr/share/zsh/site-functions/*
/usr/share/zsh/vendor-completions
