import '@fontsource-variable/inter/wght.css'
import '@fontsource-variable/jetbrains-mono/wght.css'
import '../../shared/design/tokens.css'
import '../../shared/design/base.css'
import { createPinia, disposePinia } from 'pinia'
import { createApp, watch } from 'vue'
import { bridgeOver, type Bridge } from '../../../preload/contract/bridge.ts'
import type { FramePort } from '../../../preload/contract/frames.ts'
import { reloadDrafts, syncDrafts } from '../../objects/editor/drafts.ts'
import { kindsLoading, loadKinds } from '../../shared/api/kinds.ts'
import { useBridge } from '../../shared/bridge/bridge.ts'
import { ignoreRepeatedPresses } from '../../shared/design/repeated-presses.ts'
import App from './App.vue'
import { leaveComposingKeys } from './composition.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { supportTranslation } from './translation.ts'

/** Mounts the app, connected to a lab through `port`. */
export function startWindow(port: FramePort, selector: string): void {
  startWindowOn(bridgeOver(port), selector)
}

/** For a page that also calls the lab itself. */
export function startWindowOn(bridge: Bridge, selector: string): void {
  leaveComposingKeys()
  ignoreRepeatedPresses()
  // The desktop app has no links: its route is the one that it was closed with.
  const namesView = !window.orrery && /^#\/./.test(location.hash)
  // Electron has no translator.
  if (!window.orrery) supportTranslation(document.body)
  // The terminal comes first, and can load while the port opens. The view that shows it reports a failure.
  import('../terminal/TerminalPanel.vue').catch(() => {})
  kindsLoading.value = true
  // The terminal measures its characters once, when it opens.
  const faces = ['Inter Variable', 'JetBrains Mono Variable'].map((face) => document.fonts.load(`1em '${face}'`))
  syncDrafts(bridge)
  whenConnected(bridge, () => void Promise.allSettled(faces).then(() => mount(bridge, selector)))
  // If it fails, the panel still offers the lesson.
  bridge.call('lesson.reopen', { namesView }).catch(() => {})
}

const connectWaitMs = 250

/**
 * Waits briefly for the port to open, so that the first lists are requested during mounting and load in parallel with
 * the window.
 */
function whenConnected(bridge: Bridge, start: () => void): void {
  let isConnecting = true
  const unsubscribe = bridge.onState((state) => {
    isConnecting = state === 'connecting'
    if (!isConnecting) queueMicrotask(startOnce)
  })
  const timer = setTimeout(startOnce, connectWaitMs)
  let hasStarted = false
  function startOnce(): void {
    if (hasStarted) return
    hasStarted = true
    clearTimeout(timer)
    unsubscribe()
    start()
  }
  if (!isConnecting) startOnce()
}

/** Mounts again with new stores after a lab switch, so that no view shows the previous cluster. */
function mount(bridge: Bridge, selector: string): void {
  // Shared watches are cached per bridge object: a copy starts without them.
  useBridge({ ...bridge })
  const stores = createPinia()
  const app = createApp(App).use(stores)
  app.mount(selector)
  const lab = useLab(stores)
  const navigation = useNavigation(stores)
  // The kinds are large chunks, and the map of a starting lab does without them.
  const needsKinds = (): boolean => !lab.isStarting || navigation.place.view !== 'map' || !!navigation.selection
  const stopKinds = watch(needsKinds, (isNeeded) => isNeeded && kindsLoading.value && loadKinds(), { immediate: true })
  // A cluster without a timeline has only the past that the window records.
  let isMounted = true
  const stopRecording = watch(
    () => isOffered('time.life'),
    async (hasTimeline) => {
      if (hasTimeline) return
      // The store of usage starts the store of objects' versions too.
      const { useWatchedUsage } = await import('../../shared/stores/watched-usage.ts')
      if (isMounted) useWatchedUsage(stores)
    },
    { immediate: true },
  )
  const stop = watch(
    () => lab.state?.generation,
    (_, previous) => {
      if (previous === undefined) return
      stop()
      stopKinds()
      stopRecording()
      isMounted = false
      overlay.value = undefined
      reloadDrafts()
      queueMicrotask(() => {
        app.unmount()
        disposePinia(stores)
        mount(bridge, selector)
      })
    },
  )
}
