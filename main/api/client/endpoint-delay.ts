/** Is asked once for each EndpointSlice informer, with the name of its process. */
export type EndpointDelay = (process: string) => number

const delays = new WeakMap<object, EndpointDelay>()

/** Makes endpoint changes reach their watchers late, as in a large or busy cluster. Returns ms. */
export function setEndpointDelay(kernel: object, delay: EndpointDelay): void {
  delays.set(kernel, delay)
}

export const endpointDelayOf = (kernel: object): EndpointDelay | undefined => delays.get(kernel)
