import type { Page } from 'playwright-core'

/** These show a key, or the text of a user or a cluster as it is. */
const verbatim = '.xterm, .cm-editor, pre, code, kbd, .fact, style, script'

/** The page's texts, tooltips and accessible names that have a backtick, which means a sentence that was drawn as plain text. */
export function rawMarks(page: Page): Promise<string[]> {
  return page.evaluate((verbatim) => {
    const texts = [...document.body.querySelectorAll('*')]
      .filter((element) => !element.closest(verbatim))
      .flatMap((element) => [
        ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : '')),
        ...['title', 'aria-label', 'aria-valuetext', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
      ])
    // A tooltip can name the backtick's key.
    return texts.filter((text) => text.replace(/\+`|\(`\)/g, '').includes('`'))
  }, verbatim)
}
