/** Everything of the page that needs the window's code, which loads after the lab's worker has started. */
import type { Bridge } from '../../preload/contract/bridge.ts'
import { useBridge } from '../shared/bridge/bridge.ts'
import { startWindowOn } from '../shell/app/start.ts'
import type { LabWorker } from './lab-worker.ts'
import { guardLeaving } from './leaving.ts'

export { hasUnstoredDrafts } from './leaving.ts'

export function showWindow(lab: LabWorker): void {
  guardLeaving(lab)
  startWindowOn(lab.bridge, '#app')
}

export async function uploadTo(bridge: Bridge, file: File): Promise<void> {
  const { uploadFiles } = await import('../shell/files/upload.ts')
  useBridge(bridge)
  return uploadFiles([file])
}

export async function saveProgress(): Promise<void> {
  await (await import('../shell/files/save-progress.ts')).saveProgress()
}
