import type { Random } from '../../../../main/kernel/random.ts'
import { lineOf, linesOf, patternOf, quoted, several, words } from './patterns.ts'

/** Generates command lines for the text tools, with the file `a` that they read. */

export interface Command {
  readonly line: string
  readonly input: string
}

/** `gnu` allows what BusyBox lacks, and what Debian's BusyBox 1.35 does differently from the simulated 1.37. */
type Generator = (random: Random, gnu: boolean) => Command

const lines = (text: string): string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.trim())
const some = (random: Random, most: number, options: readonly string[]): string =>
  Array.from({ length: random.below(most + 1) }, () => random.pick(options)).join(' ')
const rarely = (random: Random, rare: readonly string[], usual: string): string =>
  random.below(8) === 0 ? random.pick(rare) : usual

const inAscii = (text: string): string => text.replace(/[éÉ]/g, 'e')

const cells =
  words(`web web-1 web-10 web-2 Web db <none> v1.9.2 v1.10.0 v1.10.0-rc.1 1.2~b 1.02 a.tar.gz .env 0 1 2 10 007 -3
  1.5 1.50 +4 1e3 250m 64Mi 1Gi 2000M 3k 1/1 0/1 10.0.0.9 10.0.0.10 Jan dec Running é 99999999999999999998 99999999999999999999`)

function tableOf(random: Random): string {
  const separator = random.pick([' ', ' ', '   ', ':', '\t'])
  const row = (): string =>
    rarely(random, [' ', separator], '') + several(random, 4, () => random.pick(cells)).join(separator)
  return Array.from({ length: 7 }, () => rarely(random, [''], row())).join('\n') + rarely(random, [''], '\n')
}

const grepPatterns: Generator = (random, gnu) => {
  const syntax = random.pick(['basic', 'extended'] as const)
  const flags = random.pick(gnu ? words('-n -o -o -ob -oi -w -x -ow -vc -i') : words('-n -o -o -oi -x -vc -i'))
  return {
    line: `grep ${flags} ${syntax === 'basic' ? '' : '-E'} -e ${quoted(patternOf(random, syntax))} a`,
    input: linesOf(random),
  }
}

const grepPerl: Generator = (random) => {
  const pattern = patternOf(random, 'perl')
  // Debian 12's PCRE2 does not match negated escapes to characters of several bytes.
  const input = /\\[DSW]/.test(pattern) ? inAscii(linesOf(random)) : linesOf(random)
  return { line: `grep -P ${random.pick(words('-n -o -o -ob -oi -w -x'))} -e ${quoted(pattern)} a`, input }
}

const grepOptions: Generator = (random, gnu) => {
  const options = gnu
    ? words(
        '-A1 -B1 -C1 -A0 -2 -b -c -F -h -H -i -l -L -m1 -m2 -n -o -q -s -v -w -x -Z -z -r --color=always --no-group-separator -Ax -mx',
      )
    : [random.pick(words('-A1 -B1 -C1 -c -l -o -q -m1 -Ax')), ...words('-F -i -n -w')]
  const patterns = several(
    random,
    gnu ? 2 : 1,
    () => `-e ${quoted(random.pick(['web', '1', 'web-1', '^w', '0$', 'none', 'x']))}`,
  )
  const files = random.pick(['a', 'a', '<a', 'a a', 'a missing'])
  return { line: `grep ${some(random, 3, options)} ${patterns.join(' ')} ${files}`, input: tableOf(random) }
}

const sedPatterns: Generator = (random, gnu) => {
  const syntax = random.pick(['basic', 'extended'] as const)
  const replacement = random.pick(words(gnu ? String.raw`<&> <&> <\1> \U&x \u& \n \&` : '<&>'))
  const script = `s/${patternOf(random, syntax)}/${replacement}/${random.pick(gnu ? ['', 'g', 'g', '2', '2g', 'Ig'] : ['', 'I'])}`
  // GNU sed damages characters of several bytes when it converts case, or steps over an empty match.
  const input = /\\[Uu]/.test(replacement) || /[g2]$/.test(script) ? inAscii(linesOf(random)) : linesOf(random)
  return { line: `sed ${syntax === 'basic' ? '' : '-E'} ${quoted(script)} a`, input }
}

const sedScripts: Generator = (random, gnu) => {
  const addresses = [
    '',
    '',
    '',
    ...words(
      `1 2 $ /web/ /1/ 2,4 2,$ /web/,/1/ /1/,+1 1! $! ${gnu ? '4,2 /web/,3 /WEB/I 0,/web/ 1~2 0~3 2,~4 \\,/,' : ''}`,
    ),
  ]
  const common = [...words(String.raw`p p d = s/web/x/ s/1/x/gp s/[0-9]/\n/2 y/abc/xyz/ {p;p}`), 'i new', 'a new']
  const others = [
    ...words(String.raw`n N P h H g G x q q3 Q z l l9 F t T b {n;d} {N;D} s/^/>/Mg s//y/`),
    'c new',
    'a\\\n  two\\\nlines',
    'r a',
    'R a',
    'w /dev/stdout',
    'a\\  x\\ty',
  ]
  const mistakes = [
    'k',
    's/a/b',
    's/a/b/x',
    's/a/b/gg',
    's/a/b/0',
    'y/ab/c/',
    '{p',
    '}',
    'pp',
    'b none',
    '/a',
    ',p',
    'a',
    '1,2,3p',
    '!!p',
    ':',
    '0p',
    'w',
  ]
  const command = (): string => random.pick(addresses) + random.pick(gnu ? [...common, ...others] : common)
  const script = several(random, 3, command).map((each) => `-e ${quoted(each)}`)
  if (gnu && random.below(8) === 0) script.push(`-e ${quoted(random.pick(mistakes))}`)
  const input = gnu ? tableOf(random) : `${tableOf(random)}\n`
  const form = random.pick(gnu ? ['a', 'a', '-n a', 'a a', '-s a a', '-i a; cat a'] : ['a', '-n a'])
  return { line: `sed ${script.join(' ')} ${form}`, input }
}

const awkPatterns: Generator = (random, gnu) => {
  const draw = (avoided: RegExp): string => {
    const source = patternOf(random, 'awk')
    return gnu && avoided.test(source) ? draw(avoided) : `/${source}/`
  }
  // mawk 1.3.4 crashes on a group after `$`, and misplaces some matches of groups and of optional alternatives.
  const any = draw(/\$.*\(|\(\?/)
  const pattern = draw(/\(|[*?].*\||\|.*[*?]/)
  const programs = [any, `{ print match($0, ${pattern}), RLENGTH }`, `{ sub(${pattern}, "<&>"); print }`]
  if (gnu) programs.push(`{ print gsub(${pattern}, "<&>"), $0 }`)
  return { line: `awk ${quoted(random.pick(programs))} a`, input: linesOf(random) }
}

const awkPrograms: Generator = (random, gnu) => {
  const operands = words(`$1 $2 $3 $NF $0 NF NR x 0 1 2 10 2.5 "" "1" "web" v`)
  const value = (): string => random.pick(operands)
  const small = (): string => random.pick(words('0 1 2 3 1.5 -1'))
  const expression = (): string =>
    random.pick([
      value,
      () => `(${value()} ${random.pick(words('== != < >= && ||'))} ${value()})`,
      () => `${value()} ${random.pick(['+', '-', '*', ''])} ${value()}`,
      () => `${random.pick(words('length int toupper ! -'))}(${value()})`,
      () => `substr(${value()}, ${small()}${random.pick(['', `, ${small()}`])})`,
      () => `index(${value()}, "1")`,
      () => `split(${value()}, parts, ${random.pick(['"."', '"/"', '/[-.]/', '" "', '"[0-9]+"'])}) parts[2]`,
      () => `sprintf("${random.pick(words('%d %5d %-6s| %.2f %s %05.1f %.3s %e %g %i%%'))}", ${value()})`,
    ])()
  const statement = (): string =>
    random.pick([
      () => `print ${expression()}, ${expression()}`,
      () => `${random.pick(words('x $2 $5 $0 OFS'))} = ${expression()}; print`,
      () => `x += ${value()}; if (${expression()}) next`,
      () => `print seen[${value()}]++`,
      () =>
        random.pick(
          lines(String.raw`NF = 2; print
        $1 = $1; print
        getline; print NR, $1
        print $(NF - 1)
        $1 = $1; gsub(/[0-9]/, "\\&&", $1); print
        for (i = NF; i > 0; i--) printf "%s ", $i
        exit 3`),
        ),
    ])()
  const condition = random.pick(['', '', 'NR > 1', '!/web/', 'NR == 2, NR == 4', '$1 ~ "^w"', expression()])
  const program = `${condition} { ${several(random, 2, statement).join('; ')} } END { print x, NR }`
  const separator = random.pick(['', '', '-F:', "-F'\\t'", "-F'[ :]+'", '-F.', "-F'  +'"])
  const input = tableOf(random).replace(/9{10,}/g, gnu ? '300000000' : '9')
  return { line: `awk ${separator} -v v=${gnu ? '010' : '10'} ${quoted(program)} a`, input }
}

const base64: Generator = (random, gnu) => {
  if (random.below(4) === 0)
    return { line: `base64 ${random.pick(['', '-w0', '-w 8', '-w x', '-w 1.5', 'a'])} a`, input: linesOf(random) }
  const value = (): string => Buffer.from(lineOf(random)).toString('base64')
  const damaged = (text: string): string => {
    const at = random.below(text.length + 1)
    return text.slice(0, at) + random.pick(['', '=', ' ', '\r', '\n', '"', '-', 'é']) + text.slice(at + random.below(2))
  }
  const input = several(random, 3, value).join(random.pick(['', '\n'])) + random.pick(['', '\n'])
  return {
    line: `base64 ${random.pick(['-d', '-d', '-di'])} a`,
    input: !gnu || random.below(2) === 0 ? input : damaged(input),
  }
}

const sort: Generator = (random, gnu) => {
  const order = random.pick(['', ...words(`-n -n -V -V -f -M ${gnu ? '-h -g' : ''}`)])
  if (!gnu) return { line: `sort ${order} ${some(random, 2, words('-r -k2 -k1,1 -t:'))} a`, input: tableOf(random) }
  const place = (): string =>
    random.pick(words('1 2 2 3 1.2 2.3')) + random.pick(['', '', '', ...words('n r b V h nr f')])
  const key = (): string => `-k${rarely(random, words('0 1.0 1x 1, x 1.'), place() + random.pick(['', `,${place()}`]))}`
  const options = some(random, 3, [key(), key(), key(), "-t' '", ...words('-r -r -u -s -b -d -i -f -t: -t. -c -n')])
  return { line: `sort ${order} ${options} a`, input: tableOf(random) }
}

const cut: Generator = (random, gnu) => {
  const usual = gnu
    ? several(random, 3, () => random.pick(words('1 2 3 5 2-3 2- -2 1-4'))).join(',')
    : random.pick(words('1 2 2- 3-'))
  const list = rarely(random, gnu ? ['0', '3-2', '-', 'x', '1,,2', '1-2-3', '', '1x,2', '0-2', '1 3'] : ['x'], usual)
  const fields = `-f ${quoted(list)} ${random.pick(['', '-d:', "-d' '", '-d.', ...(gnu ? ['-d::', "-d''", '-s -d:'] : [])])}`
  const options = gnu ? some(random, 1, words('--complement --output-delimiter=+ -s -d: -c1')) : ''
  return { line: `cut ${random.pick([fields, fields, `-c ${quoted(list)}`])} ${options} a`, input: tableOf(random) }
}

const tr: Generator = (random, gnu) => {
  const parts = [
    ' ',
    ...words(String.raw`a b x 1 _ a-c a-z A-Z 0-9 \n \t \\ \141 [:lower:] [:upper:] [:digit:] [a-c] é`),
  ]
  if (gnu)
    parts.push(...words(String.raw`- \- [:space:] [:alnum:] [:punct:] [x*] [x*2] [\n*] [=a=] z-a [:foo:] [ ] \q`))
  const set = (): string =>
    quoted(rarely(random, gnu ? [''] : ['a'], several(random, 2, () => random.pick(parts)).join('')))
  const forms = [`${set()} ${set()}`, `${set()} ${set()}`, `-d -- ${set()}`, `-s -- ${set()}`, `-cd -- ${set()}`]
  if (gnu) forms.push(...words('-s -c -cs -ds -t -d').map((flag) => `${flag} -- ${set()} ${set()}`), `-- ${set()}`)
  return { line: `tr ${random.pick(forms).replace(/^'/, "-- '")} <a`, input: linesOf(random) }
}

/** The other users of POSIX patterns. */
const otherPatterns: Generator = (random) => {
  const line = random.pick([
    () => `while IFS= read -r l; do expr "x$l" : ${quoted(`x${patternOf(random, 'basic')}`)}; done <a`,
    () =>
      `p=${quoted(patternOf(random, 'extended'))}; while IFS= read -r l; do [[ $l =~ $p ]]; echo "$? $BASH_REMATCH"; done <a`,
    () => `find a -regextype posix-extended -regex ${quoted(patternOf(random, 'extended'))}`,
    () => `find a -regex ${quoted(patternOf(random, 'basic'))}`,
  ])()
  return { line, input: linesOf(random) }
}

export const portableGenerators = {
  grepPatterns,
  grepOptions,
  sedPatterns,
  sedScripts,
  awkPatterns,
  awkPrograms,
  base64,
  sort,
  cut,
  tr,
}
export const gnuGenerators = { ...portableGenerators, grepPerl, otherPatterns }
