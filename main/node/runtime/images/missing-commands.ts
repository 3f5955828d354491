import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { ifReadable } from '../files/config-file.ts'
import type { FileSystem } from '../files/file-system.ts'
import { baseName } from '../files/path.ts'
import { debianCommands } from '../files/real-commands.ts'
import type { Program } from '../processes/program.ts'
import type { ImageManifest } from './image.ts'

const busyboxApplets = `acpid adjtimex arping blkdiscard blkid blockdev brctl bunzip2 bzcat bzip2 chpasswd chvt cpio
  cryptpw deallocvt depmod dumpkmap eject ether-wake fatattr fbset fdisk findfs fsck fstrim getty halt hwclock ifdown
  ifenslave ifup init insmod iostat ipaddr ipcrm ipcs iplink ipneigh iproute iprule iptunnel killall5 klogd linux32
  linux64 loadfont loadkmap login lsattr chattr lsmod lsusb lzcat lzma lzop lzopcat makemime mdev microcom mkdosfs
  mkpasswd mkswap modinfo modprobe mpstat nameif nmeter nologin ntpd openvt partprobe passwd pipe_progress pivot_root
  pmap poweroff pscan rdate readahead reboot reformime resize rmmod sendmail setkeycodes setpriv sha3sum slattach
  ssl_client swapoff swapon switch_root syslogd ttysize tunctl udhcpc unlzma unlzop unshare unxz vconfig vlock watchdog
  whois xzcat zcip`

/** What the full variants of the language images inherit from buildpack-deps, besides their `packages`. */
const buildpackCommands = 'autoconf automake bzip2 c++ cc file g++ gcc hg make pkg-config svn xz'

/** The part of coreutils and glibc that every RPM-based image has, and its package managers. */
const rpmCommands = `b2sum basenc chcon csplit dir dircolors dnf fmt getconf iconv ldconfig ldd locale microdnf pinky pr ptx
  rpm runcon sha224sum vdir yum`

const sshCommands = 'scp sftp ssh ssh-add ssh-agent ssh-keygen ssh-keyscan'
const bindCommands = 'delv mdig nsupdate'
const iprouteCommands = 'bridge ctstat genl ifstat lnstat nstat routel rtacct rtmon rtstat tc'
const utilLinuxCommands = 'findmnt ipcmk lsblk lscpu lsipc lslocks lsns namei prlimit script whereis'
const apacheCommands = 'ab checkgid htcacheclean htdbm htdigest httxt2dbm logresolve rotatelogs'

const netshootCommands = `ab bird birdc calicoctl capinfos clockdiff conntrack ctop dhcping drill dumpcap editcap ethtool file
  fortio fping git grpcurl htdigest htpasswd http httpie https iftop ip6tables ip6tables-restore ip6tables-save iperf iperf3
  ipset iptables iptables-nft iptables-restore iptables-save iptraf-ng ipvsadm jq ltrace mergecap mtr nft ngrep nmap noping
  nping oping perl pip pip3 python python3 scapy snmpbulkwalk snmpget snmpgetnext snmpset snmptranslate snmpwalk socat
  speedtest speedtest-cli sshd strace swaks tcptraceroute termshark tracepath trip tshark vim websocat
  ${sshCommands} ${bindCommands} ${iprouteCommands} ${utilLinuxCommands}`

/** What comes with a program, in every image that has it. */
const byProgram: Readonly<Record<string, string>> = {
  postgres: `clusterdb createdb createuser dropdb dropuser initdb oid2name pg_amcheck pg_archivecleanup pg_basebackup
    pg_checksums pg_config pg_controldata pg_ctl pg_dump pg_dumpall pg_receivewal pg_recvlogical pg_resetwal pg_restore
    pg_rewind pg_test_fsync pg_test_timing pg_upgrade pg_verifybackup pg_waldump pgbench reindexdb vacuumdb vacuumlo`,
  mysqld: 'my_print_defaults mysql_tzinfo_to_sql mysqldump',
  mariadbd: `mariabackup mariadb-backup mariadb-binlog mariadb-check mariadb-dump mariadb-import mariadb-install-db
    mariadb-secure-installation mariadb-show mariadb-slap mariadb-tzinfo-to-sql mariadb-upgrade mariadbd-safe
    my_print_defaults`,
  mongod: 'bsondump mongodump mongoexport mongofiles mongoimport mongorestore mongos mongostat mongotop',
  'redis-server': 'redis-benchmark redis-check-aof redis-check-rdb redis-sentinel',
  'valkey-server': 'valkey-benchmark valkey-check-aof valkey-check-rdb valkey-sentinel',
  'rabbitmq-server': 'epmd erl escript openssl rabbitmq-streams rabbitmq-upgrade',
  'httpd-foreground': `apxs ${apacheCommands}`,
  'apache2-foreground': `a2dismod a2dissite a2enconf a2enmod a2ensite apache2 apache2ctl apachectl docker-php-ext-configure
    docker-php-ext-enable docker-php-ext-install htpasswd pear pecl php php-config phpize ${apacheCommands}`,
}
const programFolders = ['/usr/local/bin', '/usr/bin', '/usr/sbin', '/opt/rabbitmq/sbin']

/** The patterns match `registry/repository:tag`. */
const byImage: readonly (readonly [RegExp, string])[] = [
  [/\/library\/(?:python|node|golang|perl|ruby|rust):(?!.*(?:slim|alpine))/, `${buildpackCommands} ${sshCommands}`],
  [/\/busybox:/, 'ar cttyhack devmem dumpleases fsfreeze ftpget ftpput lsscsi mke2fs rpm rpm2cpio tftp udhcpd xz'],
  [/\/library\/golang:/, 'go gofmt'],
  [/\/library\/(?:openjdk|eclipse-temurin|maven|gradle):/, 'jar java javac jcmd jmap jps jshell jstack keytool'],
  [/\/library\/maven:/, 'mvn'],
  [/\/library\/gradle:/, 'gradle'],
  [/\/library\/ruby:/, 'bundle gem irb ruby'],
  [/\/library\/rust:/, 'cargo rustc rustup'],
  [/\/library\/docker:/, `containerd ctr docker docker-compose dockerd git runc ${sshCommands}`],
  [/\/library\/perl:/, 'cpan cpanm perldoc prove'],
  [/\/(?:library\/nginx|nginxinc\/nginx-unprivileged):/, 'nginx-debug'],
  [/\/library\/mysql:/, 'mysqlsh openssl xz zstd'],
  [/\/library\/mariadb:/, 'healthcheck.sh socat xz zstd'],
  [
    /\/(?:library\/mariadb:10|bitnami\w*\/(?:mysql|mariadb):)/,
    'mysql_upgrade mysqlbinlog mysqlcheck mysqldump mysqlshow',
  ],
  [/\/library\/postgres:/, 'docker-ensure-initdb.sh zstd'],
  [/\/library\/mongo:/, 'jq numactl'],
  [/\/library\/rabbitmq:.*management/, 'rabbitmqadmin'],
  [/\/bitnami\w*\/wordpress:/, 'wp'],
  [/\/bitnami\w*\/kubectl:/, 'git yq'],
  [/\/nicolaka\/netshoot:/, netshootCommands],
  [/\/network-multitool:/, `jq mtr nginx tcptraceroute tracepath ${bindCommands} ${iprouteCommands}`],
  [/\/network-multitool:.*extra/, `ab ethtool git iperf3 mii-tool mysql nmap psql rsync socat tshark ${sshCommands}`],
  [/\/(?:jessie-)?dnsutils:/, 'nsupdate'],
  [/\/e2e-test-images\/agnhost:/, `iperf ${bindCommands} ${iprouteCommands}`],
  [/\/alpine\/k8s:/, 'aws aws-iam-authenticator eksctl envsubst git helm kubeseal kustomize pip3 python3 yq'],
  [/\/dtzar\/helm-kubectl:/, `git helm ${sshCommands}`],
  [/\/portainer\/kubectl-shell:/, 'helm'],
]

/** The commands that the real image has, judging by its files and name. */
function realCommands(files: FileSystem, image: string): string[] {
  const has = (path: string): boolean => ifReadable(() => files.exists(path)) === true
  const release = has('/etc/os-release') ? files.readText('/etc/os-release') : ''
  const usesRpm = /Fedora|Rocky|Alma|CentOS|Amazon Linux|Oracle Linux|Red Hat/.test(release)
  const hasProgram = (name: string): boolean => programFolders.some((folder) => has(`${folder}/${name}`))
  return [
    usesRpm ? rpmCommands : '',
    !usesRpm && has('/etc/debian_version') && has('/usr/bin/dpkg') ? debianCommands : '',
    has('/bin/busybox') ? busyboxApplets : '',
    has('/etc/alpine-release') ? 'getconf iconv ldconfig ldd scanelf' : '',
    has('/usr/local/bin/node') ? 'corepack npm npx yarn yarnpkg' : '',
    has('/usr/local/bin/python3') ? 'idle3 pydoc pydoc3 python3-config' : '',
    ...Object.entries(byProgram).map(([program, names]) => (hasProgram(program) ? names : '')),
    ...byImage.map(([pattern, names]) => (pattern.test(image) ? names : '')),
  ].flatMap((names) => names.match(/\S+/g) ?? [])
}

const binFolder = /^(?:\/usr(?:\/local(?:\/apache2|\/go)?|\/lib\/postgresql\/\d+)?|\/opt\/bitnami\/[\w-]+)?\/s?bin\//

/** Fails with a note, in place of a command that is not simulated. */
export const unsimulatedProgram: Program = ({ argv }) => {
  const name = baseName(argv[0] ?? '')
  const advice = /^(?:corepack|npx|yarn|yarnpkg)$/.test(name) ? '; use npm and the scripts of package.json' : ''
  throw new NotSimulatedError(`the command ${name}`, `it fails with exit code 127${advice}`, {
    manual: 'differences.md#what-programs-lack',
    exitCode: 127,
  })
}

/** Returns a program for a command that the real image has, and undefined for one that it lacks too. */
export function missingCommand(
  { repository, tag, builtInBase }: Pick<ImageManifest, 'repository' | 'tag' | 'builtInBase'>,
  command: string,
  files: FileSystem,
): Program | undefined {
  const commands = realCommands(files, builtInBase ?? `${repository}:${tag}`)
  return commands.includes(command.replace(binFolder, '')) ? unsimulatedProgram : undefined
}
