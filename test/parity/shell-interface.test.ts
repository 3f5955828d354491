import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import { builtinInterfaces, ownSyntax, refusedBuiltin } from '../../main/programs/shell/builtins/builtin-interfaces.ts'
import { builtins } from '../../main/programs/shell/builtins/builtins.ts'

/** Compares the shells' tables of builtins and options with the installed bash, dash and BusyBox ash. */

const commands = { bash: ['bash'], dash: ['dash'], ash: ['busybox', 'ash'] }
const letters = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ']
const rejection = /(-\w): invalid option|[Ii]llegal option (-\w)|invalid option -- '(\w)/g
const rejectedIn = (text) => [...text.matchAll(rejection)].map((match) => match[1] ?? match[2] ?? `-${match[3]}`)

function real(flavour, ...args) {
  const [command, ...rest] = commands[flavour]
  const env = { PATH: process.env.PATH, LC_ALL: 'C' }
  return spawnSync(command, [...rest, ...args], { encoding: 'utf8', env, stdio: ['ignore', 'pipe', 'pipe'] })
}

async function simulated(flavour) {
  const node = new NodeUnderTest()
  const { containerId } = await node.run(flavour === 'ash' ? 'alpine' : 'debian:12', { command: ['sleep', '100000'] })
  return (...args) => node.exec(containerId, flavour, ...args)
}

for (const flavour of Object.keys(commands)) {
  describe.skipIf(real(flavour, '-c', ':').status !== 0)(flavour, () => {
    const table = builtinInterfaces[flavour]

    test('has the same builtins, and implements or refuses each', () => {
      // dash cannot list its builtins, so it is asked about every name that any of the shells has.
      const candidates = new Set(Object.values(builtinInterfaces).flatMap((each) => [...each.keys()]))
      const listing = {
        bash: 'compgen -b',
        ash: 'help | tail -n +3',
        dash: `for name in ${[...candidates].join(' ')}; do case $(type $name) in *builtin) echo $name; esac; done`,
      }[flavour]
      expect([...table.keys()].sort()).toEqual(real(flavour, '-c', listing).stdout.trim().split(/\s+/).sort())
      // The shells share their implementations, so one that another shell accepts may be refused here.
      const isAccepted = (name: string) =>
        Object.values(builtinInterfaces).some((each) => (each.get(name) ?? refusedBuiltin) !== refusedBuiltin)
      expect([...table.keys()].filter((name) => builtins.has(name) !== isAccepted(name))).toEqual([])
    })

    test('rejects the same options of each builtin', () => {
      const parsed = [...table].filter(([, syntax]) => syntax !== ownSyntax && syntax !== refusedBuiltin)
      // The invalid `-%` keeps the builtin from running, even if the letter takes it as its value.
      const tries = parsed.map(
        ([name]) => `echo "@${name}"; for l in ${letters.join(' ')}; do command ${name} -$l -% -%; done`,
      )
      // bash's fg and bg read their options only with job control.
      const { stdout } = real(flavour, '-c', `set -m; f() { ${tries.join('; ')}; }; f 2>&1`)
      const accepted = stdout
        .split(/^@/m)
        .slice(1)
        .map((text) => {
          const rejected = rejectedIn(text)
          return `${text.split('\n', 1)[0]} ${letters.filter((letter) => !rejected.includes(`-${letter}`)).join('')}`
        })
      expect(
        parsed.map(([name, syntax]) => `${name} ${letters.filter((each) => syntax.includes(each)).join('')}`),
      ).toEqual(accepted)
    })

    test('lists the same options, with the same defaults', async () => {
      const script = flavour === 'bash' ? 'set -o; set +o; shopt; echo $-' : 'set -o; set +o; echo $-'
      expect((await (await simulated(flavour))('-c', script)).out).toBe(real(flavour, '-c', script).stdout)
    })

    test('rejects the same letters of set and of its command line', async () => {
      const run = await simulated(flavour)
      const script = `for l in ${letters.join(' ')}; do (set +$l -%); done 2>&1 | tr + -`
      expect(rejectedIn((await run('-c', script)).out)).toEqual(rejectedIn(real(flavour, '-c', script).stdout))
      const [mine, theirs] = [[], []]
      for (const letter of letters.filter((each) => !'oO'.includes(each))) {
        mine.push(...rejectedIn((await run(`-${letter}`, '-%')).err))
        theirs.push(...rejectedIn(real(flavour, `-${letter}`, '-%').stderr))
      }
      expect(mine).toEqual(theirs)
    })

    test('treats an invented long option in the same way', async () => {
      const { code, err } = await (await simulated(flavour))('--invented', '-c', ':')
      const { status, stderr } = real(flavour, '--invented', '-c', ':')
      expect([code, err.split('\n')[0]]).toEqual([status, stderr.split('\n')[0]])
    })

    if (flavour === 'bash')
      test('knows every long option in its help', async () => {
        const run = await simulated(flavour)
        const options = real(flavour, '--help').stdout.match(/(?<=^\t)--[\w-]+/gm)
        expect(options).toContain('--norc')
        for (const option of options) expect((await run(option, '/dev/null')).err).not.toContain('invalid option')
      })
  })
}
