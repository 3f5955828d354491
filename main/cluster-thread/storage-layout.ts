/** Files of a lab's folder that both the lab and its cluster thread use. */

/** While this file exists, the API server calls nothing outside the lab. */
export const untrustedFile = 'untrusted'
/** The keys of the lab's ports and of its kubeconfig. No checkpoint, export or copy may hold them. */
export const portKeysFile = 'port-keys.json'
/** The lowest etcd revision that the lab may serve. Each restore raises it. */
export const revisionFloorFile = 'revision-floor'
/** The running lab's recording. It is removed when the lab stops. */
export const recordingFolder = 'recording'

/** The storage service, which only the lab can call, not a window. */
export interface StorageBridge {
  call(name: 'storage.copyDisks', argument: { readonly from: string; readonly to: string }): Promise<unknown>
}
