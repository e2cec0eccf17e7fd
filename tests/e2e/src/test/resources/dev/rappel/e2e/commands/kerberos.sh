# Creates the realm LAB.TEST with MIT's KDC on loopback port $1, and leaves krb5.conf, the keytab of the host target.test and the
# tickets of ops in the working directory. Missing packages are unpacked there, so nothing is installed.
set -eu
apt-get -s --no-install-recommends install krb5-kdc krb5-admin-server krb5-user | awk '/^Inst/ { print $2 }' | xargs -r apt-get -q download
for package in *.deb; do [ ! -f "$package" ] || dpkg-deb -x "$package" mit; done
libraries=$(echo "$PWD"/mit/usr/lib/*-linux-gnu)
export PATH="$PWD/mit/usr/sbin:$PWD/mit/usr/bin:$PATH:/usr/sbin" LD_LIBRARY_PATH="$libraries"
export KRB5_CONFIG="$PWD/krb5.conf" KRB5_KDC_PROFILE="$PWD/krb5.conf" KRB5CCNAME="$PWD/tickets"
cat >krb5.conf <<END
[libdefaults]
default_realm = LAB.TEST
dns_lookup_kdc = false
dns_canonicalize_hostname = false
rdns = false
[domain_realm]
.test = LAB.TEST
[dbmodules]
db_module_dir = $libraries/krb5/plugins/kdb
[realms]
LAB.TEST = {
    kdc = 127.0.0.1:$1
    kdc_listen = 127.0.0.1:$1
    kdc_tcp_listen = 127.0.0.1:$1
    database_name = $PWD/principals
    key_stash_file = $PWD/stash
}
END
kdb5_util create -s -P master
kadmin.local addprinc -pw sesame ops
kadmin.local addprinc -randkey host/target.test
kadmin.local ktadd -k "$PWD/keytab" host/target.test
krb5kdc -P "$PWD/kdc.pid"
echo sesame | kinit ops
