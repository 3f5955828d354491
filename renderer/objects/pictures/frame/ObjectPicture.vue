<script setup lang="ts">
import { computed, ref, shallowRef, useTemplateRef, watchPostEffect } from 'vue'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import '../../../dashboards/picture/picture.css'
import { useSize } from '../../../dashboards/picture/use-size.ts'
import WholePictureButton from '../../../dashboards/picture/WholePictureButton.vue'
import type { Wire } from '../../../dashboards/picture/wire.ts'
import WireLayer from '../../../dashboards/picture/WireLayer.vue'
import { withheldCaption } from '../../../dashboards/picture/withheld.ts'
import { findingId } from '../../../../main/explain/diagnosis/brief.ts'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { fieldAt, parsePath } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { prose } from '../../../../main/text/marked-text.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { useNotice } from '../../../shared/stores/notices.ts'
import { usePictureParts } from '../../../shared/stores/picture-parts.ts'
import { captionOf } from '../../diagnosis/caption.ts'
import CauseText from '../../../shared/design/CauseText.vue'
import DiagnosisGate from '../../diagnosis/DiagnosisGate.vue'
import PartialNotice from '../../parts/PartialNotice.vue'
import { scalarText } from '../../parts/scalar-text.ts'
import { fieldOf, isWithin, sourceKey, type Field } from './field.ts'
import FieldYaml from './FieldYaml.vue'
import { valueLengthMax } from './yaml-lines.ts'

/** An object's picture under its verdict. Pointing at a part that has a `field` lights its YAML, and the reverse. */
const props = defineProps<{
  object: ApiObject
  label: string
  verdict: string
  mark?: HealthMark | undefined
  /** Why the object is broken. */
  finding?: Diagnosis | undefined
  loading?: boolean
  gaps?: readonly string[]
  wires?: readonly Wire[]
  /** The other objects whose fields it draws. */
  sources?: readonly ApiObject[]
}>()
const diagnosis = useDiagnosisVisibility()
const caption = computed(() => captionOf(props.verdict, props.mark, props.finding))
useNotice('inspector', () => (props.finding ? [{ findingId: findingId(props.finding) }] : []))
const lessonParts = usePictureParts()
const drawing = useTemplateRef('drawing')
const size = useSize(useTemplateRef('figure'))
/** In pixels. In a narrower view, the YAML would take the picture's room. */
const widthForYaml = 1_200
const yamlChoice = ref<boolean>()
const showsYaml = computed(() => yamlChoice.value ?? (size.width >= widthForYaml && !lessonParts.shown))

const pointed = shallowRef<Field>()
/** Outlasts the pointer, so that it can move on to the YAML. */
const lastSource = ref<string>()
const source = computed(() => props.sources?.find((each) => sourceKey(each) === lastSource.value) ?? props.object)

function point({ target }: Event): void {
  const next = fieldOf(target as Element)
  if (next) lastSource.value = next.of
  if (next?.path !== pointed.value?.path || next?.of !== pointed.value?.of) pointed.value = next
}

const excerpt = computed(() => {
  if (!pointed.value || showsYaml.value) return undefined
  const { kind, metadata } = source.value
  const where = source.value === props.object ? pointed.value.path : `${kind} ${metadata.name}, ${pointed.value.path}`
  const value = fieldAt(source.value, parsePath(pointed.value.path))
  if (value === undefined) return `${where} is not set`
  return kind === 'Secret' ? where : `${where}: ${scalarText(value, valueLengthMax)}`
})

watchPostEffect((onCleanup) => {
  const { path, of } = pointed.value ?? {}
  if (path === undefined) return
  const parts = [...(drawing.value?.querySelectorAll<HTMLElement>('[data-yaml]') ?? [])]
    .map((element) => ({ element, own: element.dataset['yaml'] ?? '' }))
    .filter(({ element }) => element.dataset['yamlOf'] === of)
  // The innermost part that holds the field, or else the parts within it.
  const holding = parts.filter(({ own }) => isWithin(path, own))
  const depth = Math.max(...holding.map(({ own }) => own.length))
  const lit =
    holding.length > 0
      ? holding.filter(({ own }) => own.length === depth)
      : parts.filter(({ own }) => isWithin(own, path))
  for (const { element } of lit) element.toggleAttribute('data-pointed', true)
  onCleanup(() => lit.forEach(({ element }) => element.removeAttribute('data-pointed')))
})
</script>

<template>
  <figure
    ref="figure"
    class="picture object-picture full"
    :class="{ roomy: size.width >= widthForYaml * 1.25 }"
    :aria-label="label"
    :aria-busy="loading"
    tabindex="-1"
  >
    <div v-if="!diagnosis.visible && !diagnosis.awaitsPrediction" class="hidden"><DiagnosisGate /></div>
    <template v-else>
      <figcaption data-part="caption">
        <StateMark v-if="caption.mark && !loading && !diagnosis.awaitsPrediction" :mark="caption.mark" />
        <p v-if="diagnosis.awaitsPrediction" class="verdict second">{{ withheldCaption }}</p>
        <p v-else-if="loading" class="verdict selectable">Reading…</p>
        <p v-else class="verdict selectable">
          <CauseText v-if="caption.finding" :text="prose`${caption.finding.sentence} `" />{{ caption.text }}
        </p>
        <WholePictureButton />
        <slot name="tools" />
        <button class="button" :aria-pressed="showsYaml" @click="yamlChoice = !showsYaml">YAML</button>
      </figcaption>
      <div class="stage" :class="{ split: showsYaml }">
        <div class="room">
          <div
            ref="drawing"
            class="drawing"
            :data-shown="lessonParts.shown"
            @pointerover="point"
            @focusin="point"
            @pointerleave="pointed = undefined"
          >
            <slot v-if="!loading" />
            <WireLayer v-if="wires && !loading" :wires="wires" />
            <PartialNotice :gaps="gaps ?? []" />
          </div>
        </div>
        <FieldYaml
          v-if="showsYaml"
          :object="source"
          :lit="pointed?.path"
          @point="pointed = $event === undefined ? undefined : { path: $event, of: lastSource }"
        />
      </div>
      <p v-if="excerpt" class="excerpt fact clip">{{ excerpt }}</p>
    </template>
  </figure>
</template>

<style scoped>
.object-picture {
  position: relative;
  display: flex;
  flex-direction: column;
  min-width: 0;
  margin: 0;
  flex: 1;
  min-height: 0;
  border-top: 1px solid var(--hairline);
  outline: none;
}
.hidden {
  padding: var(--space-3);
}
figcaption {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  padding: 3px 4px 3px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
.verdict {
  flex: 1;
  min-width: 0;
  line-height: 1.25;
  overflow-wrap: anywhere;
}
figcaption :deep(.button) {
  min-height: 24px;
  padding: 0 var(--space-2);
}
.stage {
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  min-height: 0;
}
.split {
  grid-template-columns: minmax(0, 1fr) min(300px, 34%);
}
.room {
  container: picture / inline-size;
  overflow: auto;
}
.drawing {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: var(--space-2);
  line-height: 1.3;
  isolation: isolate;
  min-height: 100%;
  /* The last row stays clear of the excerpt. */
  padding: var(--space-2) var(--space-3) 28px;
}
.drawing :deep([data-pointed]) {
  outline: 1px solid var(--accent);
  outline-offset: 1px;
  border-radius: var(--radius);
}
.excerpt {
  position: absolute;
  bottom: var(--space-1);
  left: var(--space-2);
  z-index: 2;
  max-width: calc(100% - 2 * var(--space-2));
  padding: 1px 6px;
  border: 1px solid var(--accent);
  border-radius: var(--radius);
  background: var(--depth-chosen);
  pointer-events: none;
}
/* A wide window may have given its width to the terminal, and larger text would then cut the names. */
@media (min-width: 1700px) and (min-height: 900px) {
  .roomy > :is(.stage, figcaption) {
    zoom: 1.25;
  }
}
</style>
