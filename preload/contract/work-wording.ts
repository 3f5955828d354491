/** A call in plain words. In a CRI call's object, `#` stands for a count. */
export type CallWords = readonly [done: string, todo: string, object: string]

const criMethods: Readonly<Record<string, CallWords>> = {
  RunPodSandbox: ['Set up', 'set up', 'the network of # pod'],
  PullImage: ['Pulled', 'pull', '# image'],
  RemoveImage: ['Deleted', 'delete', '# image'],
  CreateContainer: ['Created', 'create', '# container'],
  StartContainer: ['Started', 'start', '# container'],
  Exec: ['Ran', 'run', 'a command in # container'],
  Attach: ['Connected', 'connect', 'you to # container'],
  StopContainer: ['Stopped', 'stop', '# container'],
  RemoveContainer: ['Deleted', 'delete', '# container'],
  StopPodSandbox: ['Took down', 'take down', 'the network of # pod'],
  RemovePodSandbox: ['Removed', 'remove', '# pod'],
}

export const criWords = (method: string): CallWords => criMethods[method] ?? ['Resized', 'resize', '# container']

const cloudOperations: Readonly<Record<string, CallWords>> = {
  PutLoadBalancer: ['Set up', 'set up', 'cloud load balancer'],
  DeleteLoadBalancer: ['Removed', 'remove', 'cloud load balancer'],
  PutRoute: ['Set up', 'set up', 'cloud route'],
  DeleteRoute: ['Removed', 'remove', 'cloud route'],
  DescribeInstances: ['Looked up', 'look up', 'cloud machine'],
  'DELETE node': ['Deleted', 'delete', 'Node'],
}

export const cloudWords = (operation: string): CallWords => cloudOperations[operation] ?? ['Updated', 'update', 'Node']
