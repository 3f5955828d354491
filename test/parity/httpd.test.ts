import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { directiveNames } from '../../main/programs/servers/httpd/directives.ts'
import { httpdOptions } from '../../main/programs/servers/httpd/httpd.ts'
import { namesOf } from '../../main/programs/lib/option-table.ts'

const [program, modules] = ['/usr/sbin/apache2', '/usr/lib/apache2/modules']

test.skipIf(!existsSync(program))("httpd's tables have every directive and option of Debian's", () => {
  // Other modules need these to be loaded first.
  const first = ['mpm_event', 'dav', 'proxy', 'cache', 'session', 'ldap']
  const others = readdirSync(modules).flatMap((file) => /^mod_(?!mpm_)(.*)\.so$/.exec(file)?.[1] ?? [])
  const lines = [...new Set([...first, ...others])].map((name) => `LoadModule ${name}_module ${modules}/mod_${name}.so`)
  const options = [...lines, 'ServerName x', 'ErrorLog /dev/null'].flatMap((line) => ['-C', line])
  const { stdout } = spawnSync(program, ['-f', '/dev/null', ...options, '-L'], { encoding: 'utf8' })
  const real = stdout.match(/^\S+(?= \()/gm) ?? []
  const ours = new Set(directiveNames.split(/\s+/))
  expect(real.length).toBeGreaterThan(600)
  expect(real.filter((name) => !ours.has(name))).toEqual([])

  const help = spawnSync(program, ['-h'], { encoding: 'utf8' }).stderr
  const listed = [...help.matchAll(/^ {2}(-\w)( [^ :-])?/gm)].map(([, name, value]) => [name, value ? 1 : 0] as const)
  expect(listed.length).toBeGreaterThan(15)
  expect(listed.filter(([name, values]) => namesOf(httpdOptions).get(name!)?.values !== values)).toEqual([])
})
