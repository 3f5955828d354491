<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { KeyVersion, OpenedKey } from '../../../preload/contract/history.ts'
import { writerOf } from './write-text.ts'

/** A key's versions along a line: the first, the last and the opened one, and as many others as fit. */
const props = defineProps<{ opened: OpenedKey; max: number }>()
const emit = defineEmits<{ choose: [version: KeyVersion] }>()
const stops = computed(() => {
  const { versions, revision, versionCount } = props.opened
  const own = versions.find((each) => each.revision === revision)!.place
  const rankOf = ({ place, write }: (typeof versions)[number]): number => {
    if (place === own || place === 0 || place === versionCount - 1) return 0
    if (write?.record.facts.isUsers) return 0.5
    const repeats = write && versions.some((next) => next.place === place + 1 && next.write?.change === write.change)
    return Math.abs(place - own) + (repeats ? versionCount : 0)
  }
  const shown = versions
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, Math.max(3, props.max))
    .sort((a, b) => a.place - b.place)
  return shown.map((version, at) => {
    const from = shown[at - 1]?.place ?? -1
    const between = versions.filter(({ place }) => place > from && place < version.place)
    return { version, skipped: version.place - from - 1, nearest: between.at(version.place <= own ? -1 : 0) }
  })
})

function labelOf({ write, version }: KeyVersion): string {
  return write?.change ?? ['deleted', 'created'][version] ?? `version ${version}`
}
</script>

<template>
  <div class="versions" role="group" aria-label="Versions" data-part="revision">
    <template v-for="{ version, skipped, nearest } in stops" :key="version.revision">
      <button
        v-if="skipped > 0"
        class="skipped third"
        :aria-label="`${counted(skipped, 'version')} in between`"
        :title="`${counted(skipped, 'version')} in between`"
        @click="emit('choose', nearest ?? version)"
      >
        +{{ skipped }}
      </button>
      <button
        class="version"
        :aria-pressed="version.revision === opened.revision"
        :title="version.write && `${labelOf(version)}, by ${writerOf(version.write.record.facts)}`"
        @click="emit('choose', version)"
      >
        <i />
        <span class="clip">{{ labelOf(version) }}</span>
        <span class="clip second">revision {{ version.revision }}</span>
      </button>
    </template>
  </div>
</template>

<style scoped>
.versions {
  display: flex;
  padding-bottom: 3px;
  border-bottom: 1px solid var(--hairline);
  background: linear-gradient(var(--hairline-strong) 0 0) 0 7px / 100% 2px no-repeat;
}
.version {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 1fr);
  min-width: 0;
  padding: 2px 2px 0;
  border-radius: var(--radius);
  text-align: center;
}
.version:hover span,
.skipped:hover {
  color: var(--accent-text);
}
i {
  justify-self: center;
  width: 12px;
  height: 12px;
  margin-bottom: 2px;
  border: 2px solid var(--text-third);
  border-radius: 50%;
  background: var(--depth-2);
}
[aria-pressed='true'] {
  font-weight: 600;
}
[aria-pressed='true'] i {
  border-color: var(--accent);
  background: var(--accent);
}
.skipped {
  align-self: start;
  min-width: 24px;
  height: 24px;
  margin-top: -4px;
  background: var(--depth-2);
  text-align: center;
}
</style>
