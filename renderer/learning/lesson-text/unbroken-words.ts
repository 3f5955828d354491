/** A longer path does not fit a line of the lesson's panel. */
const pathLengthMax = 28

const unbroken = (text: string): HTMLElement =>
  Object.assign(document.createElement('span'), { className: 'word', textContent: text })

/**
 * Wraps each word of code that has a hyphen in a `.word` element, because a browser would break `--image` there. A long
 * path gets one for each segment, so that it breaks after a slash.
 */
export function markUnbrokenWords(text: ParentNode): void {
  for (const code of text.querySelectorAll('code')) {
    if (!/\s/.test(code.textContent)) continue
    const nodes = [code, ...code.querySelectorAll('.indented')].flatMap((parent) => [...parent.childNodes])
    for (const node of nodes) {
      if (!(node instanceof Text)) continue
      node.replaceWith(
        ...node.data.split(/(\s+)/).flatMap((part): (string | HTMLElement)[] => {
          if (part.length > pathLengthMax && part.includes('/')) return part.split(/(?<=\w\/)/).map(unbroken)
          return [part.includes('-') ? unbroken(part) : part]
        }),
      )
    }
  }
}

/** Joins inline code with the punctuation after it, which could otherwise start the next line. */
export function attachPunctuation(text: ParentNode): void {
  for (const code of text.querySelectorAll('code[data-action], :not(pre) > button[data-action]')) {
    const next = code.nextSibling
    const marks = next instanceof Text ? /^[,.:;?!)]+/.exec(next.data)?.[0] : undefined
    if (!next || !marks) continue
    const joined = Object.assign(document.createElement('span'), { className: 'punctuated' })
    next.textContent = next.textContent!.slice(marks.length)
    next.before(joined)
    joined.append(code, marks)
  }
}
