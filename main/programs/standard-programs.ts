import { addgroup, adduser, delgroup, deluser } from './coreutils/accounts/adduser.ts'
import { groupadd, groupdel, useradd, userdel, usermod } from './coreutils/accounts/shadow-tools.ts'
import { gosu, nologin, su } from './coreutils/accounts/switch-user.ts'
import { mysqlEntrypoint } from './databases/mysql/mysql-entrypoint.ts'
import { postgresEntrypoint } from './databases/postgres/postgres-entrypoint.ts'
import { agnhost } from './kubernetes/agnhost/agnhost.ts'
import { effectiveUser } from './kubernetes/agnhost/facts.ts'
import { apk } from './packages/apk.ts'
import { apt } from './packages/apt.ts'
import { dpkg } from './packages/dpkg.ts'
import { colordiff } from './coreutils/text/colordiff.ts'
import { unsimulatedProgram } from '../node/runtime/images/missing-commands.ts'
import { argocd } from './kubernetes/argocd.ts'
import { awk } from './languages/awk/awk.ts'
import { bc } from './languages/calculator/bc.ts'
import { dc } from './languages/calculator/dc.ts'
import { cal } from './coreutils/system/cal.ts'
import { cat, rev, tac } from './coreutils/text/cat.ts'
import { cksum, sum } from './coreutils/text/checksums.ts'
import * as dumps from './coreutils/text/byte-dumps.ts'
import * as columns from './coreutils/text/column-tools.ts'
import * as compare from './coreutils/text/diff.ts'
import * as copy from './coreutils/files/copy-tools.ts'
import * as cron from './coreutils/processes/cron.ts'
import { date } from './coreutils/system/date.ts'
import { dd } from './coreutils/files/dd.ts'
import { curl } from './network/curl.ts'
import { openssl } from './network/openssl/openssl.ts'
import { df, du } from './coreutils/files/disk-usage.ts'
import { ed } from './editors/ed.ts'
import { dig } from './network/dig.ts'
import { digest } from './lib/digest.ts'
import { dumbInit } from './coreutils/processes/dumb-init.ts'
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
import { demoApp } from './servers/demo-app.ts'
import { echoBasic } from './servers/echo-basic.ts'
import { podcli, podinfo } from './servers/podinfo.ts'
import { htpasswd } from './servers/htpasswd.ts'
import { httpd } from './servers/httpd/httpd.ts'
import * as identity from './coreutils/system/identity-tools.ts'
import * as launch from './coreutils/processes/launch-tools.ts'
import { watch } from './coreutils/processes/watch.ts'
import * as lines from './coreutils/text/line-tools.ts'
import { memcached } from './databases/memcached.ts'
import { mongoEntrypoint } from './databases/mongo/mongo-entrypoint.ts'
import { mongod } from './databases/mongo/mongod.ts'
import { mongosh } from './databases/mongo/mongosh.ts'
import { ls } from './coreutils/files/ls.ts'
import { nano } from './editors/nano.ts'
import { pager } from './editors/pager.ts'
import { vi } from './editors/vi.ts'
import { chmod, chown } from './coreutils/files/mode-tools.ts'
import { losetup, mkfs, mknod, mount, umount } from './coreutils/files/mount-tools.ts'
import { mysql, mysqlAdmin } from './databases/mysql/mysql.ts'
import { mysqld } from './databases/mysql/mysqld.ts'
import { host, nslookup } from './network/nslookup.ts'
import { nc, telnet } from './network/nc.ts'
import * as net from './network/network-tools.ts'
import { nginxEntrypoint } from './servers/nginx/entrypoint.ts'
import { nginx } from './servers/nginx/nginx.ts'
import { node } from './languages/javascript/node.ts'
import { perl } from './languages/perl.ts'
import { tree } from './coreutils/files/tree.ts'
import { mountpoint } from './coreutils/files/mountpoint.ts'
import { fallocate } from './coreutils/files/fallocate.ts'
import { pwdx } from './coreutils/processes/pwdx.ts'
import { hostname } from './network/hostname.ts'
import { fuser, lsof } from './coreutils/processes/lsof.ts'
import { patch } from './coreutils/text/patch.ts'
import type { Program, ProgramTable } from '../node/runtime/processes/program.ts'
import { postgres } from './databases/postgres/postgres.ts'
import { pgIsReady, psql } from './databases/postgres/psql.ts'
import { processesByName } from './coreutils/processes/process-search.ts'
import { ps, top } from './coreutils/processes/ps.ts'
import * as inert from './coreutils/system/inert-tools.ts'
import { pip } from './packages/pip.ts'
import { python } from './languages/python/python.ts'
import * as amqp from './databases/rabbitmq/amqp-tools.ts'
import { rabbitmqctl, rabbitmqPlugins } from './databases/rabbitmq/node-tools.ts'
import { rabbitmqEntrypoint, rabbitmqServer } from './databases/rabbitmq/rabbitmq-server.ts'
import { redisCli } from './databases/redis/redis-client.ts'
import { redisEntrypoint, redisFollower, redisServer } from './databases/redis/redis-server.ts'
import { sed } from './languages/sed.ts'
import { service } from './coreutils/processes/service.ts'
import { shell } from './shell/shell.ts'
import * as simple from './coreutils/simple-programs.ts'
import { sleep } from './coreutils/processes/sleep.ts'
import { smallHttpd } from './servers/busybox-httpd.ts'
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
import { ipcalc } from './network/ipcalc.ts'
import { sort } from './coreutils/text/sort.ts'
import { stat } from './coreutils/files/stat.ts'
import * as order from './coreutils/text/sort-tools.ts'
import { resourceConsumer } from './kubernetes/resource-consumer.ts'
import { stress, vishStress } from './coreutils/processes/stress.ts'
import { sysctl } from './coreutils/system/sysctl.ts'
import { tar } from './coreutils/archives/tar.ts'
import { tr } from './coreutils/text/tr.ts'
import { unzip } from './coreutils/archives/unzip.ts'
import { wc } from './coreutils/text/wc.ts'
import { wget } from './network/wget/wget.ts'
import { wordpress } from './servers/wordpress.ts'
import { xargs } from './coreutils/processes/xargs.ts'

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
  ['cp', copy.cp],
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
  ['echoserver', servers.echoServer],
  ['ed', ed],
  ['effective-user', effectiveUser],
  ['egrep', grep],
  ['env', launch.env],
  ['argocd', argocd],
  ['dumb-init', dumbInit],
  ['envsubst', envsubst],
  ['exec-entrypoint', simple.execEntrypoint],
  ['expr', expr],
  ['false', simple.falseProgram],
  ['fgrep', grep],
  ['find', find],
  ['fold', columns.fold],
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
  ['host', host],
  ['hostname', hostname],
  ['hpa-example', servers.hpaExample],
  ['http-echo', servers.httpEcho],
  ['httpbin', servers.httpbin],
  ['htpasswd', htpasswd],
  ['httpd', httpd],
  ['id', identity.id],
  ['ifconfig', net.ifconfig],
  ['install', copy.install],
  ['ip', net.ip],
  ['kill', launch.kill],
  ['killall', processesByName],
  ['less', pager],
  ['ln', copy.ln],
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
  ['mv', copy.mv],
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
  ['flock', launch.flock],
  ['fuser', fuser],
  ['getopt', getopt],
  ['hostid', hostid],
  ['ionice', launch.scheduling],
  ['ipcalc', ipcalc],
  ['join', order.join],
  ['last', logins],
  ['link', copy.link],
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
