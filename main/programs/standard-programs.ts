import { addgroup, adduser, delgroup, deluser } from './coreutils/accounts/adduser.ts'
import { groupadd, groupdel, useradd, userdel, usermod } from './coreutils/accounts/shadow-tools.ts'
import { gosu, nologin, su } from './coreutils/accounts/switch-user.ts'
import { colordiff } from './coreutils/text/colordiff.ts'
import { unsimulatedProgram } from '../node/runtime/images/missing-commands.ts'
import { cal } from './coreutils/system/cal.ts'
import { cat, rev, tac } from './coreutils/text/cat.ts'
import { cksum, sum } from './coreutils/text/checksums.ts'
import * as dumps from './coreutils/text/byte-dumps.ts'
import * as columns from './coreutils/text/column-tools.ts'
import * as compare from './coreutils/text/diff.ts'
import { cp } from './coreutils/files/copy/cp.ts'
import { install } from './coreutils/files/copy/install.ts'
import { link, ln } from './coreutils/files/copy/ln.ts'
import { mv } from './coreutils/files/copy/mv.ts'
import * as cron from './coreutils/processes/cron.ts'
import { date } from './coreutils/system/date.ts'
import { dd } from './coreutils/files/dd.ts'
import { df, du } from './coreutils/files/disk-usage.ts'
import { digest } from './lib/digest.ts'
import { dumbInit, tini } from './coreutils/processes/dumb-init.ts'
import { echo } from './coreutils/text/echo.ts'
import * as encode from './coreutils/text/encode-tools.ts'
import { envsubst } from './coreutils/text/envsubst.ts'
import { expr } from './coreutils/text/expr.ts'
import * as file from './coreutils/files/file-tools.ts'
import { find } from './coreutils/files/find/find.ts'
import { tee } from './coreutils/text/tee.ts'
import { seq } from './coreutils/text/seq.ts'
import { yes } from './coreutils/text/yes.ts'
import { printf } from './coreutils/text/printf.ts'
import { split } from './coreutils/text/split.ts'
import { test } from './coreutils/files/test-command.ts'
import { grep } from './coreutils/text/grep.ts'
import { gzip } from './coreutils/archives/gzip-command.ts'
import * as ends from './coreutils/text/head-tail.ts'
import * as identity from './coreutils/system/identity-tools.ts'
import { flock } from './coreutils/processes/flock.ts'
import * as launch from './coreutils/processes/launch-tools.ts'
import { watch } from './coreutils/processes/watch.ts'
import * as lines from './coreutils/text/line-tools.ts'
import { ls } from './coreutils/files/ls.ts'
import { chmod, chown } from './coreutils/files/mode-tools.ts'
import { losetup, mkfs, mknod, mount, umount } from './coreutils/files/mount-tools.ts'
import * as net from './network/network-tools.ts'
import { mountpoint } from './coreutils/files/mountpoint.ts'
import { fallocate } from './coreutils/files/fallocate.ts'
import { pwdx } from './coreutils/processes/pwdx.ts'
import { fuser, lsof } from './coreutils/processes/lsof.ts'
import { patch } from './coreutils/text/patch.ts'
import type { Program, ProgramTable } from '../node/runtime/processes/program.ts'
import { processesByName } from './coreutils/processes/process-search.ts'
import { ps, top } from './coreutils/processes/ps.ts'
import * as inert from './coreutils/system/inert-tools.ts'
import * as amqp from './databases/rabbitmq/amqp-tools.ts'
import { service } from './coreutils/processes/service.ts'
import { shell } from './shell/shell.ts'
import * as simple from './coreutils/simple-programs.ts'
import { sleep } from './coreutils/processes/sleep.ts'
import * as servers from './servers/sample-apps.ts'
import { factor } from './coreutils/text/factor.ts'
import { strings } from './coreutils/text/strings.ts'
import { tsort } from './coreutils/text/tsort.ts'
import { numfmt } from './coreutils/text/numfmt.ts'
import { getopt } from './coreutils/text/getopt.ts'
import { ts } from './coreutils/text/ts.ts'
import { ascii } from './coreutils/text/ascii.ts'
import { hostid } from './coreutils/system/hostid.ts'
import { logins } from './coreutils/system/who.ts'
import { logger } from './coreutils/system/logger.ts'
import { pathchk } from './coreutils/files/pathchk.ts'
import { sort } from './coreutils/text/sort.ts'
import { stat } from './coreutils/files/stat.ts'
import * as order from './coreutils/text/sort-tools.ts'
import { stress, vishStress } from './coreutils/processes/stress.ts'
import { sysctl } from './coreutils/system/sysctl.ts'
import { tar } from './coreutils/archives/tar.ts'
import { tr } from './coreutils/text/tr.ts'
import { unzip } from './coreutils/archives/unzip.ts'
import { wc } from './coreutils/text/wc.ts'
import { xargs } from './coreutils/processes/xargs.ts'
import { lazyProgram } from '../node/runtime/processes/lazy-program.ts'

// Large programs load at their first run, so that a lab starts without them.
const tree = lazyProgram(async () => (await import('./coreutils/files/tree.ts')).tree)
const memcached = lazyProgram(async () => (await import('./databases/memcached.ts')).memcached)
const mongoEntrypoint = lazyProgram(async () => (await import('./databases/mongo/mongo-entrypoint.ts')).mongoEntrypoint)
const mongod = lazyProgram(async () => (await import('./databases/mongo/mongod.ts')).mongod)
const mongosh = lazyProgram(async () => (await import('./databases/mongo/mongosh.ts')).mongosh)
const mysqlEntrypoint = lazyProgram(async () => (await import('./databases/mysql/mysql-entrypoint.ts')).mysqlEntrypoint)
const mysql = lazyProgram(async () => (await import('./databases/mysql/mysql.ts')).mysql)
const mysqlAdmin = lazyProgram(async () => (await import('./databases/mysql/mysql.ts')).mysqlAdmin)
const mysqld = lazyProgram(async () => (await import('./databases/mysql/mysqld.ts')).mysqld)
const postgresEntrypoint = lazyProgram(
  async () => (await import('./databases/postgres/postgres-entrypoint.ts')).postgresEntrypoint,
)
const postgres = lazyProgram(async () => (await import('./databases/postgres/postgres.ts')).postgres)
const pgIsReady = lazyProgram(async () => (await import('./databases/postgres/psql.ts')).pgIsReady)
const psql = lazyProgram(async () => (await import('./databases/postgres/psql.ts')).psql)
const rabbitmqPlugins = lazyProgram(async () => (await import('./databases/rabbitmq/node-tools.ts')).rabbitmqPlugins)
const rabbitmqctl = lazyProgram(async () => (await import('./databases/rabbitmq/node-tools.ts')).rabbitmqctl)
const rabbitmqEntrypoint = lazyProgram(
  async () => (await import('./databases/rabbitmq/rabbitmq-server.ts')).rabbitmqEntrypoint,
)
const rabbitmqServer = lazyProgram(async () => (await import('./databases/rabbitmq/rabbitmq-server.ts')).rabbitmqServer)
const redisCli = lazyProgram(async () => (await import('./databases/redis/redis-client.ts')).redisCli)
const redisEntrypoint = lazyProgram(async () => (await import('./databases/redis/redis-server.ts')).redisEntrypoint)
const redisFollower = lazyProgram(async () => (await import('./databases/redis/redis-server.ts')).redisFollower)
const redisServer = lazyProgram(async () => (await import('./databases/redis/redis-server.ts')).redisServer)
const ed = lazyProgram(async () => (await import('./editors/ed.ts')).ed)
const nano = lazyProgram(async () => (await import('./editors/nano.ts')).nano)
const pager = lazyProgram(async () => (await import('./editors/pager.ts')).pager)
const vi = lazyProgram(async () => (await import('./editors/vi.ts')).vi)
const agnhost = lazyProgram(async () => (await import('./kubernetes/agnhost/agnhost.ts')).agnhost)
const effectiveUser = lazyProgram(async () => (await import('./kubernetes/agnhost/facts.ts')).effectiveUser)
const argocd = lazyProgram(async () => (await import('./kubernetes/argocd.ts')).argocd)
const resourceConsumer = lazyProgram(async () => (await import('./kubernetes/resource-consumer.ts')).resourceConsumer)
const awk = lazyProgram(async () => (await import('./languages/awk/awk.ts')).awk)
const bc = lazyProgram(async () => (await import('./languages/calculator/bc.ts')).bc)
const dc = lazyProgram(async () => (await import('./languages/calculator/dc.ts')).dc)
const node = lazyProgram(async () => (await import('./languages/javascript/node.ts')).node)
const perl = lazyProgram(async () => (await import('./languages/perl.ts')).perl)
const flask = lazyProgram(async () => (await import('./languages/python/flask.ts')).flask)
const gunicorn = lazyProgram(async () => (await import('./languages/python/gunicorn.ts')).gunicorn)
const python = lazyProgram(async () => (await import('./languages/python/python.ts')).python)
const sed = lazyProgram(async () => (await import('./languages/sed.ts')).sed)
const curl = lazyProgram(async () => (await import('./network/curl.ts')).curl)
const dig = lazyProgram(async () => (await import('./network/dig.ts')).dig)
const hostname = lazyProgram(async () => (await import('./network/hostname.ts')).hostname)
const ipcalc = lazyProgram(async () => (await import('./network/ipcalc.ts')).ipcalc)
const nc = lazyProgram(async () => (await import('./network/nc.ts')).nc)
const telnet = lazyProgram(async () => (await import('./network/nc.ts')).telnet)
const host = lazyProgram(async () => (await import('./network/nslookup.ts')).host)
const nslookup = lazyProgram(async () => (await import('./network/nslookup.ts')).nslookup)
const openssl = lazyProgram(async () => (await import('./network/openssl/openssl.ts')).openssl)
const wget = lazyProgram(async () => (await import('./network/wget/wget.ts')).wget)
const apk = lazyProgram(async () => (await import('./packages/apk.ts')).apk)
const apt = lazyProgram(async () => (await import('./packages/apt.ts')).apt)
const dpkg = lazyProgram(async () => (await import('./packages/dpkg.ts')).dpkg)
const npm = lazyProgram(async () => (await import('./packages/npm/npm.ts')).npm)
const pip = lazyProgram(async () => (await import('./packages/pip.ts')).pip)
const smallHttpd = lazyProgram(async () => (await import('./servers/busybox-httpd.ts')).smallHttpd)
const demoApp = lazyProgram(async () => (await import('./servers/demo-app.ts')).demoApp)
const echoBasic = lazyProgram(async () => (await import('./servers/echo-basic.ts')).echoBasic)
const echoServer = lazyProgram(async () => (await import('./servers/echo-servers.ts')).echoServer)
const jsonEchoServer = lazyProgram(async () => (await import('./servers/echo-servers.ts')).jsonEchoServer)
const httpbin = lazyProgram(async () => (await import('./servers/httpbin.ts')).httpbin)
const htpasswd = lazyProgram(async () => (await import('./servers/htpasswd.ts')).htpasswd)
const httpd = lazyProgram(async () => (await import('./servers/httpd/httpd.ts')).httpd)
const nginxEntrypoint = lazyProgram(async () => (await import('./servers/nginx/entrypoint.ts')).nginxEntrypoint)
const nginx = lazyProgram(async () => (await import('./servers/nginx/nginx.ts')).nginx)
const fortio = lazyProgram(async () => (await import('./load/fortio.ts')).fortio)
const hey = lazyProgram(async () => (await import('./load/hey.ts')).hey)
const podcli = lazyProgram(async () => (await import('./servers/podinfo/podcli.ts')).podcli)
const podinfo = lazyProgram(async () => (await import('./servers/podinfo/podinfo.ts')).podinfo)
const wordpress = lazyProgram(async () => (await import('./servers/wordpress.ts')).wordpress)

/** Every simulated program, by the name that image catalogues use. */
export const standardPrograms: ProgramTable = new Map<string, Program>([
  ['[', test],
  ['agnhost', agnhost],
  ['apk', apk],
  ['amqp-consume', amqp.amqpConsume],
  ['amqp-declare-queue', amqp.amqpDeclareQueue],
  ['amqp-delete-queue', amqp.amqpDeleteQueue],
  ['amqp-get', amqp.amqpGet],
  ['amqp-publish', amqp.amqpPublish],
  ['apt', apt],
  ['apt-cache', apt],
  ['apt-get', apt],
  ['colordiff', colordiff],
  ['not-simulated', unsimulatedProgram],
  ['arch', identity.arch],
  ['arp', net.arp],
  ['ash', shell],
  ['awk', awk],
  ['base64', encode.base64],
  ['basename', file.basename],
  ['bash', shell],
  ['bootcamp', servers.bootcamp],
  ['busybox', simple.busybox],
  ['cat', cat],
  ['chmod', chmod],
  ['chown', chown],
  ['clear', identity.clear],
  ['cmp', compare.cmp],
  ['comm', order.comm],
  ['cp', cp],
  ['crasher', simple.crasher],
  ['curl', curl],
  ['cut', columns.cut],
  ['dash', shell],
  ['date', date],
  ['dd', dd],
  ['demo-app', demoApp],
  ['df', df],
  ['diff', compare.diff],
  ['dig', dig],
  ['dirname', file.dirname],
  ['dmesg', inert.dmesg],
  ['dpkg', dpkg],
  ['du', du],
  ['echo', echo],
  ['echo-basic', echoBasic],
  ['echoserver', echoServer],
  ['echo-server-json', jsonEchoServer],
  ['ed', ed],
  ['effective-user', effectiveUser],
  ['egrep', grep],
  ['env', launch.env],
  ['argocd', argocd],
  ['dumb-init', dumbInit],
  ['tini', tini],
  ['envsubst', envsubst],
  ['exec-entrypoint', simple.execEntrypoint],
  ['expr', expr],
  ['false', simple.falseProgram],
  ['fgrep', grep],
  ['find', find],
  ['fold', columns.fold],
  ['fortio', fortio],
  ['free', identity.free],
  ['getent', identity.getent],
  ['grep', grep],
  ['groups', identity.groups],
  ['guestbook', servers.guestbook],
  ['gunzip', gzip],
  ['gzip', gzip],
  ['head', ends.head],
  ['hello-app', servers.helloApp],
  ['hello-world', simple.helloWorld],
  ['hexdump', dumps.hexdump],
  ['hey', hey],
  ['host', host],
  ['hostname', hostname],
  ['hpa-example', servers.hpaExample],
  ['http-echo', servers.httpEcho],
  ['httpbin', httpbin],
  ['htpasswd', htpasswd],
  ['httpd', httpd],
  ['id', identity.id],
  ['ifconfig', net.ifconfig],
  ['install', install],
  ['ip', net.ip],
  ['kill', launch.kill],
  ['killall', processesByName],
  ['less', pager],
  ['ln', ln],
  ['ls', ls],
  ['md5sum', digest],
  ['mkdir', file.mkdir],
  ['mkfifo', file.mkfifo],
  ['mktemp', file.mktemp],
  ['more', pager],
  ['losetup', losetup],
  ['mkfs', mkfs],
  ['mknod', mknod],
  ['mount', mount],
  ['mv', mv],
  ['mysql', mysql],
  ['mysqladmin', mysqlAdmin],
  ['mysqld', mysqld],
  ['nano', nano],
  ['nc', nc],
  ['netstat', net.netstat],
  ['nginx', nginx],
  ['nginx-entrypoint', nginxEntrypoint],
  ['nice', launch.nice],
  ['node', node],
  ['node-hello', servers.nodeHello],
  ['nohup', launch.nohup],
  ['npm', npm],
  ['nproc', identity.nproc],
  ['nslookup', nslookup],
  ['od', dumps.od],
  ['openssl', openssl],
  ['paste', columns.paste],
  ['pause', simple.pause],
  ['perl', perl],
  ['pg_isready', pgIsReady],
  ['pgrep', processesByName],
  ['pidof', processesByName],
  ['ping', net.ping],
  ['pkill', processesByName],
  ['podcli', podcli],
  ['podinfo', podinfo],
  ['printenv', identity.printenv],
  ['printf', printf],
  ['ps', ps],
  ['postgres', postgres],
  ['psql', psql],
  ['pstree', identity.pstree],
  ['pwd', simple.pwd],
  ['memcached', memcached],
  ['mongo-entrypoint', mongoEntrypoint],
  ['mysql-entrypoint', mysqlEntrypoint],
  ['postgres-entrypoint', postgresEntrypoint],
  ['mongod', mongod],
  ['mongosh', mongosh],
  ['pip', pip],
  ['python', python],
  ['flask', flask],
  ['gunicorn', gunicorn],
  ['rabbitmq-entrypoint', rabbitmqEntrypoint],
  ['rabbitmq-plugins', rabbitmqPlugins],
  ['rabbitmq-server', rabbitmqServer],
  ['rabbitmqctl', rabbitmqctl],
  ['readlink', file.readlink],
  ['realpath', file.readlink],
  ['redis-cli', redisCli],
  ['redis-entrypoint', redisEntrypoint],
  ['redis-follower', redisFollower],
  ['redis-server', redisServer],
  ['renice', inert.renice],
  ['reset', identity.clear],
  ['resource-consumer', resourceConsumer],
  ['rev', rev],
  ['rm', file.rm],
  ['rmdir', file.rmdir],
  ['route', net.route],
  ['sed', sed],
  ['seq', seq],
  ['service', service],
  ['sh', shell],
  ['sha1sum', digest],
  ['sha256sum', digest],
  ['sha512sum', digest],
  ['shuf', order.shuf],
  ['sleep', sleep],
  ['sort', sort],
  ['split', split],
  ['ss', net.ss],
  ['stat', stat],
  ['stress', stress],
  ['stty', identity.stty],
  ['su', su],
  ['sync', inert.sync],
  ['sysctl', sysctl],
  ['tac', tac],
  ['tail', ends.tail],
  ['tar', tar],
  ['tee', tee],
  ['telnet', telnet],
  ['test', test],
  ['time', launch.time],
  ['timeout', launch.timeout],
  ['top', top],
  ['touch', file.touch],
  ['tr', tr],
  ['traceroute', net.traceroute],
  ['true', simple.trueProgram],
  ['truncate', file.truncate],
  ['tty', identity.tty],
  ['umount', umount],
  ['uname', identity.uname],
  ['uniq', order.uniq],
  ['unlink', file.unlink],
  ['uptime', identity.uptime],
  ['usleep', sleep],
  ['vi', vi],
  ['view', vi],
  ['vim', vi],
  ['vish-stress', vishStress],
  ['watch', watch],
  ['wc', wc],
  ['wget', wget],
  ['which', identity.which],
  ['whoami', identity.whoami],
  ['whoami-server', servers.whoamiServer],
  ['wordpress', wordpress],
  ['xargs', xargs],
  ['xxd', dumps.xxd],
  ['yes', yes],
  ['ascii', ascii],
  ['base32', encode.base64],
  ['bc', bc],
  ['cal', cal],
  ['chgrp', chown],
  ['chrt', launch.scheduling],
  ['cksum', cksum],
  ['crc32', cksum],
  ['crond', cron.crond],
  ['crontab', cron.crontab],
  ['dc', dc],
  ['dos2unix', lines.lineEnds(false)],
  ['expand', lines.expand],
  ['factor', factor],
  ['flock', flock],
  ['fuser', fuser],
  ['getopt', getopt],
  ['hostid', hostid],
  ['ionice', launch.scheduling],
  ['ipcalc', ipcalc],
  ['join', order.join],
  ['last', logins],
  ['link', link],
  ['logger', logger],
  ['logname', logins],
  ['lsof', lsof],
  ['nl', lines.nl],
  ['numfmt', numfmt],
  ['patch', patch],
  ['pathchk', pathchk],
  ['run-parts', launch.runParts],
  ['setsid', launch.setsid],
  ['sha384sum', digest],
  ['shred', file.shred],
  ['small-httpd', smallHttpd],
  ['start-stop-daemon', cron.startStopDaemon],
  ['strings', strings],
  ['sum', sum],
  ['taskset', launch.scheduling],
  ['ts', ts],
  ['tsort', tsort],
  ['unexpand', lines.unexpand],
  ['unix2dos', lines.lineEnds(true)],
  ['unzip', unzip],
  ['users', logins],
  ['uudecode', encode.uudecode],
  ['uuencode', encode.uuencode],
  ['w', logins],
  ['who', logins],
  ['zcat', gzip],
  ['[[', test],
  ['addgroup', addgroup],
  ['adduser', adduser],
  ['delgroup', delgroup],
  ['deluser', deluser],
  ['dnsdomainname', hostname],
  ['fallocate', fallocate],
  ['fsync', inert.sync],
  ['groupadd', groupadd],
  ['groupdel', groupdel],
  ['hd', dumps.hexdump],
  ['logread', inert.logread],
  ['mesg', inert.mesg],
  ['mountpoint', mountpoint],
  ['ping6', net.ping],
  ['pwdx', pwdx],
  ['traceroute6', net.traceroute],
  ['tree', tree],
  ['useradd', useradd],
  ['userdel', userdel],
  ['usermod', usermod],
  ['gosu', gosu],
  ['nologin', nologin],
  ['stdbuf', launch.stdbuf],
  ['mawk', awk],
  ['nawk', awk],
  ['zsh', shell],
])
