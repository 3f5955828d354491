<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../../main/text/number.ts'
import BreakableText from '../../../shared/design/BreakableText.vue'
import { requestText } from '../../../shared/format/request.ts'
import { ageText, clockText } from '../../../../main/text/time.ts'
import { openTraceOf } from '../../../shared/stores/open-trace.ts'
import type { Revision } from './revisions.ts'

/** One revision, with its time, writer and diff. The full diff is shown when it is selected. */
const props = defineProps<{ revision: Revision; now: number; newest: boolean; chosen: boolean }>()
defineEmits<{ choose: [] }>()

const briefMax = 5
const shown = computed(() =>
  props.chosen ? (props.revision.changes ?? []) : (props.revision.changes ?? []).slice(0, briefMax),
)
const hidden = computed(() => (props.revision.changes?.length ?? 0) - shown.value.length)
const writer = computed(() => props.revision.write?.user || props.revision.managers.join(', ') || 'unknown user')
/** The field managers that differ from the user name. A deletion has none. */
const as = computed(() =>
  props.revision.write?.user && !props.revision.write.request.startsWith('DELETE') && props.revision.managers.length > 0
    ? props.revision.managers.filter((manager) => !props.revision.write!.user.endsWith(manager)).join(', ')
    : '',
)
const valueMax = 10_000
const cut = (text: string): string =>
  text.length > valueMax ? `${text.slice(0, valueMax)}… (${text.length} characters)` : text
const oneLine = (text: string | undefined): boolean => text !== undefined && !text.includes('\n') && text.length <= 48
const isShort = (change: { readonly before?: string; readonly after?: string }): boolean =>
  (change.before === undefined || oneLine(change.before)) && (change.after === undefined || oneLine(change.after))
</script>

<template>
  <li class="revision" :class="{ newest }">
    <button class="head" :aria-expanded="chosen" @click="$emit('choose')">
      <span class="fact number">{{ revision.revision }}</span>
      <span v-if="newest" class="third">now</span>
      <span v-if="revision.created" class="third">created</span>
      <span class="third when">
        <template v-if="revision.time !== undefined"
          ><span class="fact">{{ clockText(revision.time, revision.exact ? 3 : 0) }}</span> ·
          {{ ageText(now - revision.time) }}</template
        >
        <template v-else>time not known</template>
      </span>
    </button>
    <p class="second who">
      <span class="fact selectable">{{ writer }}</span><span v-if="as" class="third"> as {{ as }}</span>
    </p>
    <p v-if="revision.write" class="third request">
      <span class="fact clip" :title="revision.write.request">{{
        requestText(revision.write.request) || 'no request'
      }}</span>
      <button
        class="trace"
        :title="revision.write.cause ? `Caused by ${revision.write.cause}` : 'Show its cause and effects'"
        @click="openTraceOf(revision.write.spanId)"
      >
        Trace
      </button>
    </p>
    <ul v-if="shown.length" class="changes selectable">
      <li v-for="change in shown" :key="change.path">
        <span class="fact path"><BreakableText :text="change.path" /></span>{{ ' ' }}
        <span v-if="isShort(change)" class="fact values"
          ><del v-if="change.before !== undefined">{{ change.before }}</del
          >{{ ' ' }}<ins v-if="change.after !== undefined">{{ change.after }}</ins></span
        >
        <template v-else>
          <pre v-if="change.before !== undefined" class="fact gone" tabindex="0">{{ cut(change.before) }}</pre>
          <pre v-if="change.after !== undefined" class="fact new" tabindex="0">{{ cut(change.after) }}</pre>
        </template>
      </li>
    </ul>
    <button v-if="hidden > 0" class="more" @click="$emit('choose')">and {{ counted(hidden, 'more change') }}</button>
    <p v-else-if="revision.changes && revision.changes.length === 0" class="third small">
      Only managedFields or resourceVersion changed.
    </p>
    <p v-else-if="!revision.changes && !revision.created" class="third small">
      No diff: the previous version is not available.
    </p>
  </li>
</template>

<style scoped>
.revision {
  position: relative;
  padding: 7px 0 9px 21px;
}
.revision::before {
  content: '';
  position: absolute;
  top: 0;
  bottom: 0;
  left: 5px;
  width: 1px;
  background: var(--hairline-strong);
}
.revision:first-child::before {
  top: 16px;
}
.revision::after {
  content: '';
  position: absolute;
  top: 13px;
  left: 2px;
  width: 7px;
  height: 7px;
  border: 1px solid var(--text-third);
  border-radius: 50%;
  background: var(--depth-1);
}
.newest::after {
  border-color: var(--accent);
  background: var(--accent);
}
.head {
  display: flex;
  align-items: baseline;
  gap: 8px;
  width: 100%;
  border-radius: 3px;
}
.head:hover .number {
  text-decoration: underline;
}
.number {
  font-weight: 600;
}
.when {
  margin-left: auto;
}
.who {
  overflow-wrap: anywhere;
}
.request {
  display: flex;
  gap: 8px;
  align-items: baseline;
}
.trace,
.more {
  flex: none;
  color: var(--accent-text);
}
.trace:hover,
.more:hover {
  text-decoration: underline;
}
.changes {
  display: grid;
  gap: 3px;
  margin-top: 5px;
}
.changes li {
  overflow-wrap: anywhere;
}
.path {
  margin-right: 8px;
  color: var(--text-second);
}
del,
.gone {
  background: var(--danger-quiet);
  color: var(--danger);
  text-decoration: none;
}
ins,
.new {
  background: var(--added-quiet);
  color: var(--added);
  text-decoration: none;
}
del,
ins {
  display: inline-block;
  max-width: 100%;
  padding: 0 4px;
  border-radius: 3px;
}
del::before {
  content: '− ';
}
ins::before {
  content: '+ ';
}
pre {
  max-height: 220px;
  margin: 2px 0 0;
  padding: 3px 7px;
  border-radius: 4px;
  white-space: pre-wrap;
  overflow: auto;
}
.small {
  margin-top: 3px;
}
</style>
