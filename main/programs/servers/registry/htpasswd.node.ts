import { compareSync } from 'bcryptjs'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** Maximum bcrypt cost. A comparison blocks the whole simulation, and each increment doubles its duration. */
const costMax = 12
const hostMsPerRound = 0.1
const rememberedMax = 100

/** Checks basic authentication against an htpasswd file. As in the real registry, only bcrypt entries match. */
export function htpasswdCheck(context: ProcessContext, path: string): (authorization: string) => Promise<boolean> {
  const results = new Map<string, boolean>()
  return async (authorization) => {
    const encoded = /^basic +((?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?)$/i.exec(authorization)?.[1]
    if (encoded === undefined) return false
    const bytes = Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0))
    const [user, ...rest] = new TextDecoder().decode(bytes).split(':')
    const entries = context.files.readText(path).split('\n')
    const entry = entries.map((line) => line.trim()).findLast((line) => line.startsWith(`${user}:`))
    const [, hash, cost] = /^[^#:][^:]*:(\$2[aby]\$(0[4-9]|[1-3]\d)\$[./A-Za-z0-9]{53})$/.exec(entry ?? '') ?? []
    if (hash === undefined) return false
    if (Number(cost) > costMax) {
      context.notSimulated(`a bcrypt cost above ${costMax}`, 'the registry refuses the login', {
        manual: 'differences.md#what-programs-lack',
      })
      return false
    }
    const key = `${hash} ${encoded}`
    const remembered = results.get(key)
    if (remembered !== undefined) return remembered
    await context.work(2 ** Number(cost) * hostMsPerRound)
    const matches = compareSync(rest.join(':'), hash)
    if (results.size === rememberedMax) results.clear()
    results.set(key, matches)
    return matches
  }
}
