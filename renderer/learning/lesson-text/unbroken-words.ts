/** Wraps each word of code that has a hyphen in a `.word` element, because a browser would break `--image` there. */
export function markUnbrokenWords(text: ParentNode): void {
  for (const code of text.querySelectorAll('code')) {
    if (code.children.length > 0 || !/\s/.test(code.textContent)) continue
    const parts = code.textContent.split(/(\s+)/)
    code.replaceChildren(
      ...parts.map((part) =>
        part.includes('-')
          ? Object.assign(document.createElement('span'), { className: 'word', textContent: part })
          : part,
      ),
    )
  }
}
