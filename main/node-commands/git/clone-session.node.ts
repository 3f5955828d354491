import git, { type GitHttpRequest, type GitHttpResponse } from 'isomorphic-git'
import { isGitPath } from '../../kernel/git-folder.ts'
import { memoryStore } from './memory-store.node.ts'
import { checkPackLimits, objectsMax, tooLarge, unpackedBytesMax } from './pack-limits.node.ts'

export interface CloneEntry {
  readonly path: string
  readonly kind: 'directory' | 'file' | 'executable' | 'link'
  readonly content: Uint8Array
}

export type CloneStep =
  /** Without a body, this is the ref discovery request. With a body, it is the upload-pack request. */
  | { readonly type: 'request'; readonly body?: Uint8Array }
  | { readonly type: 'done'; readonly entries: readonly CloneEntry[] }
  | { readonly type: 'failed'; readonly message: string }

export interface CloneResponse {
  readonly headers: Readonly<Record<string, string>>
  readonly body: Uint8Array
}

/** Names that escape the directory. */
const escapingName = /^[. ]*$|[/\\\0]/

/**
 * Runs an isomorphic-git clone in memory, pausing at each HTTP request so that the simulation can send it. Returns a
 * function that resumes the clone with the response; the first call takes none.
 */
export function cloneSession(
  url: string,
  branch: string | undefined,
): (response?: CloneResponse) => Promise<CloneStep> {
  let report: (step: CloneStep) => void
  let respond: ((response: CloneResponse) => void) | undefined
  const request = async ({ url, body: parts }: GitHttpRequest): Promise<GitHttpResponse> => {
    const sent: Uint8Array[] = []
    for await (const part of parts ?? []) sent.push(part)
    const { headers, body } = await new Promise<CloneResponse>((resolve) => {
      respond = resolve
      report({ type: 'request', ...(parts && { body: new Uint8Array(Buffer.concat(sent)) }) })
    })
    if (parts) checkPackLimits(body)
    return { url, statusCode: 200, statusMessage: 'OK', headers, body: once(body) }
  }
  return (response) =>
    new Promise((resolve) => {
      report = resolve
      if (response) return respond?.(response)
      clone(url, branch, request).then(
        (entries) => report({ type: 'done', entries }),
        (error: Error) => report({ type: 'failed', message: failureText(error, url, branch) }),
      )
    })
}

async function* once(bytes: Uint8Array): AsyncIterableIterator<Uint8Array> {
  yield bytes
}

async function clone(
  url: string,
  branch: string | undefined,
  request: (request: GitHttpRequest) => Promise<GitHttpResponse>,
): Promise<CloneEntry[]> {
  const repository = { fs: memoryStore(), gitdir: '/repository', cache: {} }
  await git.init({ ...repository, bare: true })
  await git.addRemote({ ...repository, remote: 'origin', url })
  const ref = branch ?? 'HEAD'
  const { fetchHead } = await git.fetch({ ...repository, http: { request }, ref, singleBranch: true, depth: 1 })
  const entries: CloneEntry[] = []
  let bytes = 0
  const walk = async (oid: string, prefix: string): Promise<void> => {
    const names = new Set<string>()
    for (const entry of (await git.readTree({ ...repository, oid })).tree) {
      const path = prefix + entry.path
      if (escapingName.test(entry.path) || isGitPath(entry.path) || names.has(entry.path) || path.length > 4_096)
        throw new Error(`invalid path ${JSON.stringify(path.slice(0, 200))}`)
      names.add(entry.path)
      // A submodule stays an empty directory, as without --recursive.
      const content = entry.type === 'blob' ? (await git.readBlob({ ...repository, oid: entry.oid })).blob : undefined
      const kind = entry.mode === '120000' ? 'link' : entry.mode === '100755' ? 'executable' : 'file'
      entries.push({ path, kind: content ? kind : 'directory', content: content ?? new Uint8Array() })
      bytes += content?.length ?? 0
      if (entries.length > objectsMax || bytes > unpackedBytesMax) throw tooLarge()
      if (entry.type === 'tree') await walk(entry.oid, `${path}/`)
    }
  }
  if (fetchHead) await walk(fetchHead, '')
  return entries
}

function failureText(error: Error & { code?: string }, url: string, branch: string | undefined): string {
  if (error.code === 'NotFoundError' && branch && error.message.includes(branch))
    return `Remote branch ${branch} not found in upstream origin`
  if (error.code === 'SmartHttpError') return `${url}/info/refs not valid: is this a git repository?`
  return error.message.split('\n')[0]!
}
