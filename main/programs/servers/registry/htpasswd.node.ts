import { decodeBase64 } from '../../../api/machinery/codec/base64.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { matchesHash } from '../password-hash.node.ts'

/** Checks basic authentication against an htpasswd file. As in the real registry, only bcrypt entries match. */
export function htpasswdCheck(context: ProcessContext, path: string): (authorization: string) => Promise<boolean> {
  return async (authorization) => {
    const encoded = /^basic +((?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?)$/i.exec(authorization)?.[1]
    if (encoded === undefined) return false
    const bytes = decodeBase64(encoded)
    const [user, ...rest] = new TextDecoder().decode(bytes).split(':')
    const entries = context.files.readText(path).split('\n')
    const entry = entries.map((line) => line.trim()).findLast((line) => line.startsWith(`${user}:`))
    const hash = /^[^#:][^:]*:(\$2[aby]\$.*)$/.exec(entry ?? '')?.[1]
    return hash !== undefined && matchesHash(context, rest.join(':'), hash)
  }
}
