/** The reasons for which a container waits. Each meaning completes "The kubelet …", before the container. */
export const waitingMeanings: ReadonlyMap<string, string> = new Map([
  ['ErrImagePull', 'cannot pull the image of'],
  ['ImagePullBackOff', 'waits longer before each new attempt to pull the image of'],
  ['ErrImageNeverPull', 'is not allowed to pull the missing image of'],
  ['InvalidImageName', 'finds an invalid image name in'],
  ['CrashLoopBackOff', 'waits longer before each new restart of'],
  ['CreateContainerConfigError', 'cannot build the configuration of'],
  ['CreateContainerError', 'cannot create'],
  ['RunContainerError', 'cannot start'],
])
