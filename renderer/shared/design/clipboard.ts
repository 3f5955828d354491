import { hostHas } from '../bridge/host.ts'
import { commandKeyText } from './keys.ts'

/** A page on plain http has no `navigator.clipboard`, and an iframe may not use it. Both can still run Copy. */
export async function copyText(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text)
  } catch (cause) {
    if (hostHas('nativeWindow')) throw cause
    if (!copyByCommand(text)) throw new Error('The browser does not let this page copy.', { cause })
  }
}

function copyByCommand(text: string): boolean {
  const focused = document.activeElement as HTMLElement | null
  const field = Object.assign(document.createElement('textarea'), { value: text, readOnly: true })
  field.style.cssText = 'position: fixed; top: 0; opacity: 0'
  // A modal dialog takes the focus back from anything outside it.
  const parent = focused?.closest('[role=dialog]') ?? document.body
  parent.append(field)
  field.select()
  const isCopied = document.execCommand('copy')
  focused?.focus({ preventScroll: true })
  field.remove()
  return isCopied
}

export async function readClipboard(place?: 'terminal'): Promise<string> {
  try {
    return await navigator.clipboard.readText()
  } catch (cause) {
    if (hostHas('nativeWindow')) throw cause
    throw new Error(`Press ${commandKeyText('edit.paste', place)} to paste.`, { cause })
  }
}

export async function copyPicture(draw: () => Promise<Blob>): Promise<void> {
  if (!navigator.clipboard) throw new Error('The browser does not let this page copy a picture. Save it instead.')
  await navigator.clipboard.write([new ClipboardItem({ 'image/png': draw() })])
}
