# shellcheck shell=bash
# Runs on a new machine: builds a repository with version 2 of each package, and installs version 1 of some. The argument is the
# directory of rpm's database. As on Fedora and SUSE, /var/lib/rpm is a link if that is another one.

mkdir -p "$1" /etc/rpm /etc/yum.repos.d /etc/zypp/repos.d /etc/dnf/vars
[[ $1 == /var/lib/rpm ]] || { rm -rf /var/lib/rpm && ln -s "../..$1" /var/lib/rpm; }
echo "%_dbpath $1" >/etc/rpm/macros
echo 1 >/etc/dnf/vars/releasever

# package DIRECTORY NAME VERSION [HEADER [SCRIPT]]
package() {
    printf '%s\n' "Name: $2" "Version: $3" 'Release: 1' 'Summary: test' 'License: MIT' 'BuildArch: noarch' "${4:-}" '%description' '%files' "${5:-}" >/tmp/spec
    rpmbuild --quiet -bb --define "_buildhost test" --define "_rpmdir $1" /tmp/spec
}
waits=$'\ntouch /run/waiting; until test -e /run/go-on; do sleep 0.1; done'
package /installed shell 1 'Provides: /bin/sh'
package /installed editor 1
package /repository editor 2
package /installed glibc 1
# SUSE marks its core packages so. dnf knows them by their names.
package /repository glibc 2 'Provides: installhint(reboot-needed)'
package /repository waits-in-post 2 '' "%post$waits"
package /repository waits-in-posttrans 2 '' "%posttrans$waits"
createrepo_c --quiet /repository
printf '%s\n' '[test]' name=test baseurl=file:///repository gpgcheck=0 | tee /etc/yum.repos.d/test.repo >/etc/zypp/repos.d/test.repo
rpm --install /installed/noarch/*.rpm
