import type { OptionTable } from '../../lib/option-table.ts'
import { coreutils, utilLinux } from '../../lib/tool-versions.ts'

export const asciiOptions: OptionTable = {
  syntax: 'operands',
}

/** base64 and base32. */
export const base64Options: OptionTable = {
  simulated: '-d,--decode -i,--ignore-garbage -w,--wrap=',
  version: coreutils,
  busybox: { simulated: '-d -i -w=' },
}

export const catOptions: OptionTable = {
  simulated: `-A,--show-all -b,--number-nonblank -e -E,--show-ends -n,--number -s,--squeeze-blank -t -T,--show-tabs
    -v,--show-nonprinting`,
  noEffect: '-u',
  version: coreutils,
  busybox: { simulated: '-A -b -e -n -t -v', noEffect: '-u' },
}

/** cksum and crc32. */
export const cksumOptions: OptionTable = {
  notSimulated: `-a,--algorithm= -l,--length= -b -c,--check -t -w,--warn -z,--zero --ignore-missing --quiet --status
    --strict --tag --debug --untagged --base64 --raw`,
  version: coreutils,
  busybox: {},
}

export const cmpOptions: OptionTable = {
  simulated: '-l,--verbose -n,--bytes= -s,--silent,--quiet',
  notSimulated: '-b,--print-bytes -c,--print-chars -i,--ignore-initial=',
  version: ['-v,--version', 'cmp (GNU diffutils) 3.8'],
  exitCode: 2,
  busybox: { simulated: '-l,--verbose -n,--bytes= -s,--quiet,--silent', exitCode: 2 },
}

export const columnOptions: OptionTable = {
  simulated: `-t,--table -s,--separator= -o,--output-separator= -N,--table-columns= -l,--table-columns-limit=
    -d,--table-noheadings -R,--table-right= -H,--table-hide= -O,--table-order= -J,--json -n,--table-name=
    -L,--keep-empty-lines,--table-empty-lines -c,--columns,--output-width= -x,--fillrows -h,--help -V,--version`,
  notSimulated: `-E,--table-noextreme= -e,--table-header-repeat -i,--tree-id= -p,--tree-parent= -r,--tree=
    -T,--table-truncate= -W,--table-wrap=`,
}

export const commOptions: OptionTable = {
  simulated: '-1 -2 -3',
  noEffect: '--nocheck-order',
  notSimulated: '-z,--zero-terminated --check-order --output-delimiter= --total',
  version: coreutils,
  busybox: { simulated: '-1 -2 -3' },
}

export const cutOptions: OptionTable = {
  simulated: `-b,--bytes= -c,--characters= -d,--delimiter= -f,--fields= -s,--only-delimited -z,--zero-terminated
    --output-delimiter= --complement`,
  noEffect: '-n',
  version: coreutils,
  busybox: { simulated: '-b= -c= -d= -f= -s -O=', noEffect: '-n', notSimulated: '-D -F=' },
}

export const diffOptions: OptionTable = {
  simulated: `-b,--ignore-space-change -B,--ignore-blank-lines -c -C= --context[=] -i,--ignore-case -L,--label=
    -N,--new-file -q,--brief -r,--recursive -s,--report-identical-files -u -U= --unified[=] -w,--ignore-all-space
    -x,--exclude= -y,--side-by-side -Z,--ignore-trailing-space --color[=] --strip-trailing-cr`,
  noEffect: '-a,--text -d,--minimal -h -H,--speed-large-files --binary --normal',
  notSimulated: `-0 -1 -2 -3 -4 -5 -6 -7 -8 -9 -D,--ifdef= -e,--ed -E,--ignore-tab-expansion -f,--forward-ed
    -F,--show-function-line= -I,--ignore-matching-lines= -l,--paginate -n,--rcs -p,--show-c-function
    -P,--unidirectional-new-file -S,--starting-file= -t,--expand-tabs -T,--initial-tab -W,--width= -X,--exclude-from=
    --changed-group-format= --from-file= --horizon-lines= --ignore-file-name-case --inhibit-hunk-merge --left-column
    --line-format= --new-group-format= --new-line-format= --no-dereference --no-ignore-file-name-case
    --old-group-format= --old-line-format= --palette= --sdiff-merge-assist --suppress-blank-empty
    --suppress-common-lines --tabsize= --to-file= --unchanged-group-format= --unchanged-line-format=
    ---presume-output-tty`,
  version: ['-v,--version', 'diff (GNU diffutils) 3.8'],
  exitCode: 2,
  busybox: {
    simulated: `-b,--ignore-space-change -B,--ignore-blank-lines -i,--ignore-case -L,--label= -N,--new-file -q,--brief
      -r,--recursive -s,--report-identical-files -u -U,--unified= -w,--ignore-all-space`,
    noEffect: '-a,--text -d,--minimal',
    notSimulated: `-S,--starting-file= -t,--expand-tabs -T,--initial-tab -p,--show-c-function
      -E,--ignore-tab-expansion`,
  },
}

/** dos2unix and unix2dos. */
export const dos2unixOptions: OptionTable = {
  simulated: '-d -u',
}

export const envsubstOptions: OptionTable = {
  simulated: '-v,--variables -h,--help -V,--version',
}

export const expandOptions: OptionTable = {
  simulated: '-i,--initial -t,--tabs=',
  notSimulated: '-0[=] -1[=] -2[=] -3[=] -4[=] -5[=] -6[=] -7[=] -8[=] -9[=]',
  version: coreutils,
  busybox: { simulated: '-i,--initial -t,--tabs=' },
}

export const factorOptions: OptionTable = {
  notSimulated: '---debug -h,--exponents',
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const foldOptions: OptionTable = {
  simulated: '-b,--bytes -s,--spaces -w,--width=',
  notSimulated: '-0[=] -1[=] -2[=] -3[=] -4[=] -5[=] -6[=] -7[=] -8[=] -9[=]',
  version: coreutils,
  busybox: { simulated: '-b -s -w=' },
}

export const getoptOptions: OptionTable = {
  simulated: '-o,--options= -l,--longoptions= -n,--name= -q,--quiet -u,--unquoted -T,--test',
  notSimulated: '-a,--alternative -Q,--quiet-output -s,--shell=',
  help: '-h,--help',
  version: utilLinux,
  exitCode: 2,
  busybox: {
    simulated: '-o,--options= -l,--longoptions= -n,--name= -q,--quiet -u,--unquoted -T,--test',
    notSimulated: '-Q,--quiet-output -s,--shell= -a,--alternative',
  },
}

export const grepOptions: OptionTable = {
  simulated: `-A,--after-context= -B,--before-context= -C,--context= -E,--extended-regexp
    -F,--fixed-regexp,--fixed-strings -H,--with-filename -I -P,--perl-regexp -T,--initial-tab -a,--text -b,--byte-offset
    -c,--count -e,--regexp= -f,--file= -h,--no-filename -i,--ignore-case -L,--files-without-match
    -l,--files-with-matches -m,--max-count= -n,--line-number -o,--only-matching -q,--quiet,--silent
    -R,--dereference-recursive -r,--recursive -s,--no-messages -v,--invert-match -w,--word-regexp -x,--line-regexp -y
    -Z,--null -z,--null-data --binary-files= --color[=],--colour[=] --exclude= --exclude-dir= --include=
    --line-buffered -G,--basic-regexp --group-separator= --no-group-separator --label=`,
  noEffect: '-U,--binary',
  notSimulated: `-0 -1 -2 -3 -4 -5 -6 -7 -8 -9 -D,--devices= -X= -d,--directories= -u,--unix-byte-offsets
    --exclude-from= --no-ignore-case`,
  version: ['-V,--version', 'grep (GNU grep) 3.8'],
  exitCode: 2,
  busybox: {
    simulated: '-A= -B= -C= -E -F -H -c -e= -f= -h -i -L -l -m= -n -o -q -R -r -s -v -w -x',
    noEffect: '-a -I --color[=]',
    exitCode: 2,
  },
}

export const headOptions: OptionTable = {
  simulated: '-c,--bytes= -n,--lines= -q,--quiet,--silent -v,--verbose -z,--zero-terminated',
  notSimulated: '-0 -1 -2 -3 -4 -5 -6 -7 -8 -9 ---presume-input-pipe',
  version: coreutils,
  busybox: { simulated: '-c= -n= -q -v' },
}

/** hexdump and hd. */
export const hexdumpOptions: OptionTable = {
  simulated: `-b,--one-byte-octal -c,--one-byte-char -C,--canonical -d,--two-bytes-decimal -e,--format= -n,--length=
    -o,--two-bytes-octal -s,--skip= -v,--no-squeezing -x,--two-bytes-hex`,
  notSimulated: '-f,--format-file= -L[=],--color[=]',
  help: '-h,--help',
  version: utilLinux,
  busybox: { simulated: '-b -c -C -d -e= -n= -o -s= -v -x', notSimulated: '-f=' },
}

export const joinOptions: OptionTable = {
  simulated: '-1= -2= -a= -j= -t= -v=',
  noEffect: '--nocheck-order',
  notSimulated: '-e= -i,--ignore-case -o= -z,--zero-terminated --check-order --header',
  version: coreutils,
}

export const nlOptions: OptionTable = {
  simulated: `-b,--body-numbering= -f,--footer-numbering= -h,--header-numbering= -i,--line-increment=
    -n,--number-format= -p,--no-renumber -s,--number-separator= -v,--starting-line-number= -w,--number-width=`,
  notSimulated: '-l,--join-blank-lines= -d,--section-delimiter=',
  version: coreutils,
  busybox: {
    simulated: `-b,--body-numbering= -i,--line-increment= -p,--no-renumber -s,--number-separator=
      -v,--starting-line-number= -w,--number-width=`,
  },
}

export const numfmtOptions: OptionTable = {
  simulated: '--from= --to= --padding= --suffix=',
  notSimulated: `-d,--delimiter= -z,--zero-terminated --from-unit= --to-unit= --round= --grouping --field= --debug
    ---debug --header[=] --format= --invalid=`,
  version: coreutils,
}

export const odOptions: OptionTable = {
  simulated: `-A,--address-radix= -N,--read-bytes= -b -c -d -i -j,--skip-bytes= -o -s -t,--format=
    -v,--output-duplicates -w[=],--width[=] -x`,
  notSimulated: '-a -B -D -e -F -f -H -h -I -L -l -O -S= --strings[=] -X --traditional --endian=',
  version: coreutils,
  busybox: {
    simulated: `-A,--address-radix= -N,--read-bytes= -b -c -d -i -j,--skip-bytes= -o -s -t,--format=
      -v,--output-duplicates -w[=],--width[=] -x`,
    notSimulated: '-a -f -h -l -S= --strings[=] --traditional',
  },
}

export const pasteOptions: OptionTable = {
  simulated: '-d,--delimiters= -s,--serial',
  notSimulated: '-z,--zero-terminated',
  version: coreutils,
  busybox: { simulated: '-d= -s' },
}

export const patchOptions: OptionTable = {
  simulated: `-b,--backup -d,--directory= -i,--input= -o,--output= -p,--strip= -R,--reverse -s,--quiet,--silent
    --dry-run`,
  noEffect: '-f,--force -N,--forward -t,--batch -u,--unified --binary --no-backup-if-mismatch',
  notSimulated: `-B,--prefix= -c,--context -D,--ifdef= -e,--ed -E,--remove-empty-files -F,--fuzz= -g,--get=
    -l,--ignore-whitespace -m,--merge[=] -n,--normal -r,--reject-file= -T,--set-time -V,--version-control= -x,--debug=
    -Y,--basename-prefix= -z,--suffix= -Z,--set-utc --verbose --backup-if-mismatch --posix --quoting-style=
    --reject-format= --read-only= --follow-symlinks`,
  version: ['-v,--version', 'GNU patch 2.7.6'],
  exitCode: 2,
  busybox: {
    simulated: '-i,--input= -p,--strip= -R,--reverse --dry-run',
    noEffect: '-f,--force -N,--forward -u,--unified --no-backup-if-mismatch',
    notSimulated: '-E,--remove-empty-files -g --get= --backup-if-mismatch',
  },
}

export const revOptions: OptionTable = {
  version: utilLinux,
  help: '-h,--help',
  busybox: {},
}

export const seqOptions: OptionTable = {
  simulated: '-f,--format= -s,--separator= -w,--equal-width',
  version: coreutils,
  busybox: { simulated: '-s= -w' },
}

export const shufOptions: OptionTable = {
  simulated: '-e,--echo -i,--input-range= -n,--head-count=',
  notSimulated: '-o,--output= -r,--repeat -z,--zero-terminated --random-source=',
  version: coreutils,
  busybox: { simulated: '-e -i= -n=', notSimulated: '-o= -z' },
}

export const sortOptions: OptionTable = {
  simulated: `-b,--ignore-leading-blanks -c,--check[=] -C -d,--dictionary-order -f,--ignore-case
    -g,--general-numeric-sort -h,--human-numeric-sort -i,--ignore-nonprinting -k,--key= -m,--merge -M,--month-sort
    -n,--numeric-sort -o,--output= -r,--reverse -R,--random-sort -s,--stable -t,--field-separator= -u,--unique
    -V,--version-sort -z,--zero-terminated`,
  noEffect: '-S,--buffer-size= -T,--temporary-directory= -y= --batch-size= --compress-program= --parallel=',
  notSimulated: '--debug --files0-from= --random-source= --sort=',
  version: coreutils,
  exitCode: 2,
  busybox: { simulated: '-b -c -d -f -g -h -i -k= -M -n -o= -r -s -t= -u -V -z', noEffect: '-m -S= -T=', exitCode: 2 },
}

export const splitOptions: OptionTable = {
  simulated: '-a,--suffix-length= -b,--bytes= -d,--numeric-suffixes[=] -l,--lines= -n,--number= --additional-suffix=',
  noEffect: '-u,--unbuffered',
  notSimulated: `-0 -1 -2 -3 -4 -5 -6 -7 -8 -9 -C,--line-bytes= -e,--elide-empty-files -t,--separator=
    -x,--hex-suffixes[=] --filter= --verbose ---io-blksize=`,
  version: coreutils,
  busybox: { simulated: '-a= -b= -l=' },
}

export const stringsOptions: OptionTable = {
  simulated: '-f,--print-file-name -n,--bytes= -o -t,--radix=',
  noEffect: '-a,--all',
  notSimulated: `-d,--data -H -w,--include-all-whitespace -e,--encoding= -T,--target= -s,--output-separator=
    -U,--unicode= -V -0 -1 -2 -3 -4 -5 -6 -7 -8 -9`,
  help: '-h,--help',
  version: ['-v,--version', 'GNU strings (GNU Binutils for Debian) 2.40'],
  busybox: { simulated: '-f -n= -o -t=', noEffect: '-a' },
}

export const sumOptions: OptionTable = {
  simulated: '-s,--sysv',
  noEffect: '-r',
  version: coreutils,
  busybox: { simulated: '-s', noEffect: '-r' },
}

export const tacOptions: OptionTable = {
  notSimulated: '-b,--before -r,--regex -s,--separator=',
  version: coreutils,
  busybox: {},
}

export const tailOptions: OptionTable = {
  simulated: `-c,--bytes= -f -F -n,--lines= -q,--quiet,--silent -s,--sleep-interval= -v,--verbose -z,--zero-terminated
    --follow[=] --retry`,
  noEffect: '--max-unchanged-stats= ---disable-inotify',
  notSimulated: '-0 -1 -2 -3 -4 -5 -6 -7 -8 -9 --pid= ---presume-input-pipe',
  version: coreutils,
  busybox: { simulated: '-c= -f -F -n= -q -s= -v' },
}

export const teeOptions: OptionTable = {
  simulated: '-a,--append -i,--ignore-interrupts',
  notSimulated: '-p,--output-error[=]',
  version: coreutils,
  busybox: { simulated: '-a -i' },
}

export const trOptions: OptionTable = {
  simulated: '-c,--complement -C -d,--delete -s,--squeeze-repeats -t,--truncate-set1',
  notSimulated: '-A',
  version: coreutils,
  busybox: { simulated: '-c -C -d -s' },
}

export const tsOptions: OptionTable = {
  notSimulated: '-i -s',
}

export const tsortOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}

export const unexpandOptions: OptionTable = {
  simulated: '-a,--all -t,--tabs= --first-only',
  notSimulated: '-, -0 -1 -2 -3 -4 -5 -6 -7 -8 -9',
  version: coreutils,
  busybox: { simulated: '-a,--all -t,--tabs= --first-only,-f' },
}

export const uniqOptions: OptionTable = {
  simulated: `-c,--count -d,--repeated -D,--all-repeated[=] -f,--skip-fields= -i,--ignore-case -s,--skip-chars=
    -u,--unique -w,--check-chars= -z,--zero-terminated`,
  notSimulated: '-0 -1 -2 -3 -4 -5 -6 -7 -8 -9 --group[=]',
  version: coreutils,
  busybox: { simulated: '-c -d -f= -i -s= -u -w= -z' },
}

export const uudecodeOptions: OptionTable = {
  simulated: '-o=',
}

export const uuencodeOptions: OptionTable = {
  simulated: '-m',
}

export const wcOptions: OptionTable = {
  simulated: '-c,--bytes -l,--lines -L,--max-line-length -m,--chars -w,--words',
  notSimulated: '--debug --files0-from= --total=',
  version: coreutils,
  busybox: { simulated: '-c -l -L -m -w' },
}

export const xxdOptions: OptionTable = {
  simulated: '-c= -g= -l= -p -r -s= -u',
  notSimulated: '-a -b -C -E -e -i -n= -o= -d',
  help: '-h,--help',
  version: ['-v,--version', 'xxd 2022-01-14 by Juergen Weigert et al.'],
  busybox: { simulated: '-c= -g= -l= -p -r -s=', notSimulated: '-a -i -o=' },
}

export const yesOptions: OptionTable = {
  version: coreutils,
  busybox: { syntax: 'operands' },
}
