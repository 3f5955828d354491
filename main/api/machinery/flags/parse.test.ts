import { describe, expect, it } from 'vitest'
import type { FlagDeclaration } from './flag.ts'
import { FlagError, parseFlags, type ParsedFlags, type ParseOptions } from './parse.ts'

const flags: readonly FlagDeclaration[] = [
  { name: 'all', short: 'A', type: 'bool' },
  { name: 'watch', short: 'w', type: 'bool' },
  { name: 'namespace', short: 'n', aliases: ['ns'], type: 'string', default: 'default' },
  { name: 'dry-run', short: 'd', type: 'string', bare: 'unchanged' },
  { name: 'limit', type: 'int' },
  { name: 'qps', type: 'float' },
  { name: 'timeout', type: 'duration' },
  { name: 'columns', short: 'L', type: 'list', default: 'x,y' },
  { name: 'env', type: 'array', check: (value) => (value.includes('=') ? undefined : 'no value') },
]

const parse = (line: string, options?: ParseOptions): ParsedFlags => parseFlags(flags, line.split(' '), options)

describe('parseFlags', () => {
  it.each<[line: string, given: string, args: string[], options?: ParseOptions]>([
    ['a --namespace b c', 'namespace:b', ['a', 'c']],
    ['--namespace=a=b', 'namespace:a=b', []],
    ['--namespace= a', 'namespace:', ['a']],
    ['--namespace --all', 'namespace:--all', []],
    ['--namespace -- -A', 'namespace:-- all:true', []],
    ['--ns a', 'namespace:a', []],
    ['-n a -nb -n=c -nd=e', 'namespace:a namespace:b namespace:c namespace:d=e', []],
    ['-n= a', 'namespace:=', ['a']],
    ['-Awn a', 'all:true watch:true namespace:a', []],
    ['-Anw', 'all:true namespace:w', []],
    ['-Aw=0', 'all:true watch:false', []],
    ['--all false', 'all:true', ['false']],
    ['--all=T --watch=False', 'all:true watch:false', []],
    ['--dry-run client', 'dry-run:unchanged', ['client']],
    ['-dA -d=server', 'dry-run:unchanged all:true dry-run:server', []],
    ['--limit -1 --limit=+0x1F --limit=010 --limit=0b11', 'limit:-1 limit:31 limit:8 limit:3', []],
    ['--limit=1_000 --limit=0', 'limit:1000 limit:0', []],
    ['--qps=.5e1 --timeout=.5m', 'qps:.5e1 timeout:.5m', []],
    ['- -A', 'all:true', ['-']],
    ['a -- -A --', '', ['a', '-A', '--']],
    ['-A a -w -- b', 'all:true', ['a', '-w', '--', 'b'], { interspersed: false }],
    ['--dry_run', 'dry-run:unchanged', [], { underscores: true }],
    ['--x 1 a --y=1 b --z -A -q=1 c', 'all:true', ['a', 'b', 'c'], { allowUnknown: true }],
  ])('reads %s', (line, given, args, options = {}) => {
    const parsed = parse(line, options)
    expect(parsed.values.typed.map(({ flag, value }) => `${flag.name}:${value}`).join(' ')).toBe(given)
    expect(parsed.args).toEqual(args)
  })

  it.each([
    ['--x=1', 'unknown flag: --x', '--x'],
    ['--dry_run', 'unknown flag: --dry_run', '--dry_run'],
    ['--name', 'unknown flag: --name', '--name'],
    ['-Axw', "unknown shorthand flag: 'x' in -xw", '-x'],
    ['-A=', "unknown shorthand flag: '=' in -=", '-='],
    ['---all', 'bad flag syntax: ---all', undefined],
    ['--=x', 'bad flag syntax: --=x', undefined],
    ['--namespace', 'flag needs an argument: --namespace', undefined],
    ['-An', "flag needs an argument: 'n' in -n", undefined],
  ])('rejects %s', (line, message, unknownFlag) => {
    expect(() => parse(line)).toThrow(new FlagError(message, unknownFlag))
  })

  it.each([
    ['-A, --all', 'tRUE', 'strconv.ParseBool: parsing "tRUE": invalid syntax'],
    ['-A, --all', '', 'strconv.ParseBool: parsing "": invalid syntax'],
    ['--limit', '08', 'strconv.ParseInt: parsing "08": invalid syntax'],
    ['--limit', '1_', 'strconv.ParseInt: parsing "1_": invalid syntax'],
    ['--limit', '9223372036854775808', 'strconv.ParseInt: parsing "9223372036854775808": value out of range'],
    ['--qps', '0x1', 'strconv.ParseFloat: parsing "0x1": invalid syntax'],
    ['--qps', '1e999', 'strconv.ParseFloat: parsing "1e999": value out of range'],
    ['--timeout', '5', 'time: missing unit in duration "5"'],
    ['-L, --columns', 'a"b', 'parse error on line 1, column 2: bare " in non-quoted-field'],
    ['-L, --columns', '"a', 'parse error on line 1, column 3: extraneous or missing " in quoted-field'],
    ['-L, --columns', '"a"b', 'parse error on line 1, column 3: extraneous or missing " in quoted-field'],
    ['--env', 'a', 'no value'],
  ])('rejects %s with the value %j', (label, value, problem) => {
    expect(() => parse(`${label.split(' ').at(-1)}=${value}`)).toThrow(
      new FlagError(`invalid argument ${JSON.stringify(value)} for "${label}" flag: ${problem}`),
    )
  })

  it.each([
    ['-A', ['x', 'y']],
    ['-La,b -Lc', ['a', 'b', 'c']],
    ['-L"a,b","c""d",,', ['a,b', 'c"d', '', '']],
    ['--columns=', []],
  ])('reads the list of %s', (line, items) => {
    expect(parse(line).values.list('columns')).toEqual(items)
  })

  it('keeps the last value of a flag, and every value of an array', () => {
    const { values } = parse('-n a -n b --env a=1,2 --env b=3 --timeout 1m')
    expect([values.text('namespace'), values.duration('timeout')]).toEqual(['b', 60_000])
    expect(values.list('env')).toEqual(['a=1,2', 'b=3'])
  })

  it('reports where -- was, and which flags it skipped', () => {
    expect(parse('a').argsBeforeDash).toBe(-1)
    expect(parse('a --x=1 -y -- b', { allowUnknown: true })).toMatchObject({
      argsBeforeDash: 1,
      unknown: ['--x', '-y'],
    })
  })
})
