import { WebLinksAddon } from '@xterm/addon-web-links'
import type { Terminal } from '@xterm/xterm'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { openLink } from '../../shared/bridge/open-link.ts'

/** Opens printed addresses and OSC 8 hyperlinks in the user's browser. */
export function useWebLinks(terminal: Terminal): void {
  const notOpened = reportFailure('The browser did not open')
  const activate = (event: MouseEvent, url: string): void => {
    if (event.button === 0) openLink(url).catch(notOpened)
  }
  terminal.loadAddon(new WebLinksAddon(activate))
  // A hyperlink's text can say anything, so its address is shown before the click.
  terminal.options.linkHandler = {
    activate,
    hover: (_, url) => terminal.element?.setAttribute('title', url),
    leave: () => terminal.element?.removeAttribute('title'),
  }
}
