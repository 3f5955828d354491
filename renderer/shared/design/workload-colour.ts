const colourCount = 8

/** A workload's colour, as a CSS value. It depends only on the name, so every view agrees. */
export function workloadColour(namespace: string, workload: string): string {
  let hash = 0
  for (const character of `${namespace}/${workload}`) hash = (hash * 31 + character.codePointAt(0)!) % 65_521
  return `var(--workload-${hash % colourCount})`
}

/** A pod's name without the suffixes that controllers add. It needs no API object, so it works while the API is down. */
export function workloadOfPod(name: string): string {
  return name.replace(/(-[bcdf4-9]{6,10}|-\d+)?-[bcdfghj-np-tv-xz24-9]{5}$|-\d+$/, '')
}
