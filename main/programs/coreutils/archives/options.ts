import type { OptionTable } from '../../lib/option-table.ts'

/** gzip, gunzip and zcat. */
export const gzipOptions: OptionTable = {
  simulated: `-c,--to-stdout,--stdout -d,--decompress,--uncompress -f,--force -k,--keep -l,--list -q,--quiet,--silent
    -S,--suffix= -t,--test -v,--verbose`,
  noEffect: '-1,--fast -2 -3 -4 -5 -6 -7 -8 -9,--best -n,--no-name --rsyncable --synchronous',
  notSimulated: '-a,--ascii -b,--bits= -H -? -L,--license -m -M -N,--name -r,--recursive -Z,--lzw ---presume-input-tty',
  help: '-h,--help',
  version: ['-V,--version', 'gzip 1.12'],
  busybox: {
    simulated: '-c,--stdout,--to-stdout -d,--decompress,--uncompress -f,--force -k -t,--test -v,--verbose',
    noEffect: '-1,--fast -2 -3 -4 -5 -6 -7 -8 -9,--best -n,--no-name -q,--quiet',
  },
}

export const tarOptions: OptionTable = {
  simulated: `-c,--create -r,--append -t,--list -x,--extract,--get -a,--auto-compress -C,--directory= -f,--file=
    -h,--dereference -k,--keep-old-files -m,--touch -O,--to-stdout -P,--absolute-names -T,--files-from= -v,--verbose
    -X,--exclude-from= -z,--gzip,--gunzip,--ungzip --exclude= --strip-components= --wildcards`,
  noEffect: `-o -p,--preserve-permissions,--same-permissions -S,--sparse --no-same-owner --no-same-permissions
    --numeric-owner --overwrite --overwrite-dir --no-wildcards --recursion --force-local --warning= --no-acls
    --no-selinux --no-xattrs`,
  notSimulated: `-A,--catenate,--concatenate --delete -d,--diff,--compare --test-label -u,--update --check-device
    -g,--listed-incremental= -G,--incremental --hole-detection= --ignore-failed-read --level= --no-check-device
    --no-seek -n,--seek --occurrence[=] --sparse-version= --add-file= --exclude-backups --exclude-caches
    --exclude-caches-all --exclude-caches-under --exclude-ignore= --exclude-ignore-recursive= --exclude-tag=
    --exclude-tag-all= --exclude-tag-under= --exclude-vcs --exclude-vcs-ignores --no-null --no-recursion --no-unquote
    --no-verbatim-files-from --null --unquote --verbatim-files-from --anchored --ignore-case --no-anchored
    --no-ignore-case --no-wildcards-match-slash --wildcards-match-slash --keep-directory-symlink --keep-newer-files
    --no-overwrite-dir --one-top-level[=] --recursive-unlink --remove-files --skip-old-files -U,--unlink-first
    -W,--verify --ignore-command-error --no-ignore-command-error --to-command= --atime-preserve[=] --clamp-mtime
    --delay-directory-restore --group= --group-map= --mode= --mtime= --no-delay-directory-restore --owner= --owner-map=
    --same-owner --sort= -s,--preserve-order,--same-order --acls --selinux --xattrs --xattrs-exclude= --xattrs-include=
    -F,--info-script,--new-volume-script= -L,--tape-length= -M,--multi-volume --rmt-command= --rsh-command=
    --volno-file= -b,--blocking-factor= -B,--read-full-records -i,--ignore-zeros --record-size= -H,--format=
    --old-archive,--portability --pax-option= --posix -V,--label= -I,--use-compress-program= -j,--bzip2 -J,--xz --lzip
    --lzma --lzop --no-auto-compress --zstd -Z,--compress,--uncompress --backup[=] --hard-dereference
    -K,--starting-file= --newer-mtime= -N,--newer,--after-date= --one-file-system --suffix= --transform,--xform=
    --checkpoint[=] --checkpoint-action= --full-time --index-file= -l,--check-links --no-quote-chars= --quote-chars=
    --quoting-style= -R,--block-number --show-defaults --show-omitted-dirs --show-snapshot-field-ranges
    --show-transformed-names,--show-stored-names --totals[=] --utc -w,--interactive,--confirmation --restrict --usage`,
  help: '-?,--help',
  version: ['--version', 'tar (GNU tar) 1.34'],
  exitCode: 2,
  busybox: {
    simulated: `-c,--create -t,--list -x,--extract -a,--auto-compress -C,--directory= -f,--file= -h,--dereference
      -k,--keep-old -m,--touch -O,--to-stdout -T,--files-from= -v,--verbose -X,--exclude-from= -z,--gzip --exclude=
      --strip-components=`,
    noEffect: '-o,--no-same-owner -p,--same-permissions --numeric-owner --no-same-permissions --overwrite',
    notSimulated: '-j,--bzip2 -J,--xz -Z,--compress --lzma --no-recursion --to-command=',
  },
}

export const unzipOptions: OptionTable = {
  simulated: '-d= -j -l -n -o -p -q -x',
  notSimulated: '-P= -I= -O= -t -v -f -u -z -T -a -U -C -L -X -V -K -M -Z -b -c -B -D -F -W -: -^',
  exitCode: 10,
  help: '-h',
  busybox: { simulated: '-d= -j -l -n -o -p -q -x', notSimulated: '-t -v -K' },
}
