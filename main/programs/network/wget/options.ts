import type { OptionTable } from '../../lib/option-table.ts'

/** `-n` starts the options -nc, -nd, -nH, -np and -nv. */
export const wgetOptions: OptionTable = {
  simulated: `-c,--continue -i,--input-file= -n= -N,--timestamping -O,--output-document= -P,--directory-prefix=
    -q,--quiet -S,--server-response -t,--tries= -T,--timeout= -U,--user-agent= --ca-certificate= --connect-timeout=
    --content-on-error --header= --max-redirect= --method= --body-data= --no-check-certificate --no-clobber --no-verbose
    --post-data= --post-file= --retry-connrefused --spider --user,--http-user= --password,--http-password=
    --waitretry=`,
  noEffect: `-4,--inet4-only -v,--verbose --auth-no-challenge --https-only --no-cache --no-config --no-cookies
    --no-directories --no-dns-cache --no-host-directories --no-hsts --no-http-keep-alive --no-netrc --no-parent
    --no-proxy --no-use-server-timestamps --progress= --show-progress[=]`,
  notSimulated: `-b,--background -e,--execute= -o,--output-file= -a,--append-output= -d,--debug --report-speed=
    -F,--force-html -B,--base= --config= --rejected-log= --retry-on-http-error= --start-pos= --no-if-modified-since
    --dns-timeout= --read-timeout= -w,--wait= --random-wait -Q,--quota= --bind-address= --limit-rate=
    --restrict-file-names= --ignore-case -6,--inet6-only --prefer-family= --ask-password --use-askpass= --no-iri
    --local-encoding= --remote-encoding= --unlink --xattr -x,--force-directories --protocol-directories --cut-dirs=
    --default-page= -E,--adjust-extension --ignore-length --compression= --proxy-user= --proxy-password= --referer=
    --save-headers --load-cookies= --save-cookies= --keep-session-cookies --body-file= --content-disposition
    --secure-protocol= --certificate= --certificate-type= --private-key= --private-key-type= --ca-directory= --crl-file=
    --pinnedpubkey= --ciphers= --ftp-user= --ftp-password= --no-remove-listing --no-glob --no-passive-ftp
    --preserve-permissions --retr-symlinks --ftps-implicit --ftps-resume-ssl --ftps-clear-data-connection
    --ftps-fallback-to-ftp --warc-file= --warc-header= --warc-max-size= --warc-cdx --warc-dedup= --no-warc-compression
    --no-warc-digests --no-warc-keep-log --warc-tempdir= -r,--recursive -l,--level= --delete-after -k,--convert-links
    --convert-file-only --backups= -K,--backup-converted -m,--mirror -p,--page-requisites --strict-comments -A,--accept=
    -R,--reject= --accept-regex= --reject-regex= --regex-type= -D,--domains= --exclude-domains= --follow-ftp
    --follow-tags= --ignore-tags= -H,--span-hosts -L,--relative -I,--include-directories= --trust-server-names
    -X,--exclude-directories= --hsts-file= --retry-on-host-error --dot-style= --egd-file= --random-file=
    --html-extension --keep-badhash`,
  version: ['-V,--version', 'GNU Wget 1.21.3 built on linux-gnu.'],
  help: '-h,--help',
  exitCode: 2,
  negatable: true,
  busybox: {
    simulated: `-c,--continue -O,--output-document= -P,--directory-prefix= -q,--quiet -S,--server-response -T,--timeout=
      -U,--user-agent= --header= --no-check-certificate --post-data= --post-file= --spider`,
    noEffect: `-n[=] -t,--tries= -Y,--proxy=
      --passive-ftp,--no-cache,--no-verbose,--no-clobber,--no-host-directories,--no-parent`,
    notSimulated: '-o,--output-file=',
  },
}
