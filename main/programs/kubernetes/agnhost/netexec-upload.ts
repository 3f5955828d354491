import type { HttpResponse } from '../../../kernel/http.ts'
import { FileError } from '../../../node/file-error.ts'
import { goText, type GoRequest } from '../../network/go-http.ts'
import { goLog } from '../../lib/go-log.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** netexec's /upload: saves the form's file in /uploads and returns its path. */
export async function upload(context: ProcessContext, request: GoRequest): Promise<HttpResponse> {
  const content = formFile(request, 'file')
  if (!content) return failure('Unable to upload file.')
  const path = `/uploads/upload${context.random.below(4_294_967_295)}`
  try {
    context.files.write(path, content, { mode: 0o700 })
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    await goLog(context, `Unable to open file for write: open ${path}: ${error.message.toLowerCase()}`)
    return failure('Unable to open file for write')
  }
  await goLog(context, `Wrote upload to ${path}`)
  return goText(JSON.stringify({ output: path }), 201)
}

const failure = (error: string): HttpResponse => goText(JSON.stringify({ error }))

/** The content of one file of a multipart form. */
function formFile({ headers, body }: GoRequest, name: string): Uint8Array | undefined {
  const boundary = /boundary="?([^";]+)"?/.exec(headers['content-type'] ?? '')?.[1]
  if (boundary === undefined) return undefined
  // Latin-1 decodes each byte to one character, so string indexes equal byte offsets.
  const text = new TextDecoder('latin1').decode(body)
  const end = `\r\n--${boundary}`
  for (let at = text.indexOf(`--${boundary}`); at >= 0; at = text.indexOf(end, at + 1)) {
    const head = text.indexOf('\r\n\r\n', at)
    const next = text.indexOf(end, at + 1)
    if (head < 0 || next < 0) return undefined
    if (text.slice(at, head).includes(`name="${name}"`)) return body.slice(head + 4, next)
  }
  return undefined
}
