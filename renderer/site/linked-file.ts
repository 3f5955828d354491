import { fileLimits, lessonExtension } from '../../preload/contract/files.ts'

const downloadMsMax = 300_000

/** Fetches the lesson file that a link names, relative to `page`. Throws the reason as a sentence. */
export async function fetchLinkedFile(link: string, page: URL): Promise<File> {
  const url = URL.canParse(link, page) ? new URL(link, page) : undefined
  if (url?.protocol !== page.protocol || url.host !== page.host)
    throw new Error('A link opens only files on this site. Download the file, and drop it on Orrery.')
  const path = readable(url.pathname)
  if (![lessonExtension, '.zip'].some((extension) => path.toLowerCase().endsWith(extension)))
    throw new Error(`A link names a lesson’s id, or a file that ends in ${lessonExtension} or .zip.`)
  const interrupted = (): never => {
    throw new Error(`${path} did not arrive. The connection failed, or it redirects to another site.`)
  }
  // The teacher may have replaced the file.
  const request: RequestInit = { mode: 'same-origin', cache: 'no-cache', signal: AbortSignal.timeout(downloadMsMax) }
  const response = await fetch(url, request).catch(interrupted)
  if (response.status === 404) throw new Error(`This site has no file ${path}.`)
  if (!response.ok || !response.body) throw new Error(`This site answered with status ${response.status} for ${path}.`)

  const reader = response.body.getReader()
  const parts: BlobPart[] = []
  for (let bytes = 0; bytes <= fileLimits.uploadBytes;) {
    const { value } = await reader.read().catch(interrupted)
    if (!value) return archiveOf(parts, path)
    parts.push(value)
    bytes += value.length
  }
  await reader.cancel()
  throw new Error(`${path} is larger than the limit of ${fileLimits.uploadBytes / 1024 ** 2} MiB.`)
}

/** Judges by the content, because hosts give an unknown extension any type. */
async function archiveOf(parts: BlobPart[], path: string): Promise<File> {
  const file = new File(parts, path.split('/').pop()!)
  const start = await file.slice(0, 1024).text()
  if (/^\s*</.test(start))
    throw new Error(`This site sent a web page in place of ${path}. The file may be missing, or need a login.`)
  if (start.startsWith('version https://git-lfs'))
    throw new Error(`This site sent a Git LFS pointer in place of ${path}.`)
  return file
}

function readable(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}
