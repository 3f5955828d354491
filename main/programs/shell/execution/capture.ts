import { nullFile, type OpenFile } from '../../../node/runtime/processes/open-file.ts'

/** An output file that collects text, up to about a mebibyte, and drops the rest. */
export function captureOutput(): { readonly file: OpenFile; text(): string } {
  const decoder = new TextDecoder()
  let text = ''
  const write = (bytes: Uint8Array): void => {
    if (text.length < 1_048_576) text += decoder.decode(bytes, { stream: true })
  }
  return { file: { ...nullFile, write, writeCostMs: 0.02, byteCostMs: 1 / 20_000 }, text: () => text }
}
