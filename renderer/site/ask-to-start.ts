import { minimumSize } from '../../preload/contract/desktop.ts'
import { setNotice, showScreen } from './screens.ts'
import { hasFlag, setFlag } from '../shared/stores/tab-flags.ts'

const fits = matchMedia(`(min-width: ${minimumSize.width}px) and (min-height: ${minimumSize.height}px)`)
export const inTab = { 'Open in a new tab': (): void => void open(location.href, '_blank', 'noopener') }

/** Waits for a click in a frame or on a small screen. */
export function askToStart(): Promise<void> {
  return new Promise((resolve) => {
    const start = (): void => {
      fits.onchange = null
      resolve()
    }
    const ask = (): void => (window === top ? askIfSmall(start) : askInFrame(start))
    fits.onchange = ask
    ask()
  })
}

/** Makes a phone or a tablet scale the window down. Other browsers ignore it. */
export function fitSmallScreen(): void {
  if (fits.matches) return
  const { clientWidth, clientHeight } = document.documentElement
  const width = Math.max(minimumSize.width, Math.ceil((minimumSize.height * clientWidth) / clientHeight))
  document.querySelector<HTMLMetaElement>('meta[name=viewport]')!.content =
    `width=${width}, initial-scale=${clientWidth / width}`
}

function askIfSmall(start: () => void): void {
  if (fits.matches || hasFlag('acceptsSmallScreen')) return start()
  showScreen({
    title: 'Orrery is made for a larger screen',
    lines: [
      'It shows a Kubernetes cluster, a terminal and a lesson side by side.',
      `That takes a keyboard and a window of at least ${minimumSize.width} × ${minimumSize.height} pixels.`,
    ],
    actions: {
      'Continue anyway'() {
        setFlag('acceptsSmallScreen', true)
        start()
      },
    },
  })
}

function askInFrame(start: () => void): void {
  const here = { 'Start here': start }
  const fullScreen = document.fullscreenEnabled && {
    'Full screen': () => void document.documentElement.requestFullscreen().then(start, start),
  }
  // Escape leaves full screen, also when it was meant for vim or a dialog.
  document.onfullscreenchange = () =>
    setNotice(
      'size',
      document.fullscreenElement
        ? undefined
        : { title: 'Orrery left full screen', lines: [], actions: { ...fullScreen } },
    )
  const lines = ['See how Kubernetes works, in a simulated cluster that runs in your browser.']
  if (!fits.matches) lines.push('It works best with more room than it has here.')
  const actions = fits.matches ? { ...here, ...fullScreen, ...inTab } : { ...inTab, ...fullScreen, ...here }
  showScreen({ title: 'Orrery', lines, actions })
}
