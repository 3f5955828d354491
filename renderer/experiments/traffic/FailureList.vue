<script setup lang="ts">
import { ChevronDown, ChevronRight } from '@lucide/vue'
import { computed, ref } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import type { TrafficFailure } from '../../../preload/contract/traffic.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import DiagnosisGate from '../../objects/diagnosis/DiagnosisGate.vue'
import { clockText } from '../../../main/text/time.ts'
import ShowCallButton from '../../shared/components/ShowCallButton.vue'
import PodLink from './PodLink.vue'
import { problemOfTraffic } from '../../../main/explain/diagnosis/traffic-problems.ts'
import { prose } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { countedProblems } from '../../objects/diagnosis/counted-problems.ts'

/** Set `links` to false for results from a lab that the window is not showing. */
const props = withDefaults(defineProps<{ failures: readonly TrafficFailure[]; links?: boolean }>(), { links: true })
const navigation = useNavigation()
const pageSize = 20
const limit = ref(pageSize)
const opened = ref<string>()

const rows = computed(() =>
  props.failures
    .slice(0, limit.value)
    .map((failure) => {
      const problem = props.links ? problemOfTraffic(failure, countedProblems.value) : undefined
      return { failure, problem, advice: problem?.id ?? failure.fix }
    })
    .map(({ failure, problem, advice }, index, all) => ({
      failure,
      problem,
      // Odd-indexed parts are words that could be object names.
      parts: failure.text.split(/([a-z0-9](?:[a-z0-9.-]*[a-z0-9])?)/),
      showsAdvice: opened.value === failure.key || all.findIndex((each) => each.advice === advice) === index,
    })),
)
useNotice('view', () => rows.value.flatMap(({ problem }) => (problem ? [{ findingId: problem.id }] : [])))
const openNode = (name: string): void => navigation.selectObject(nodeReference(name))
</script>

<template>
  <div class="failures">
    <p v-if="failures.length === 0" class="second">No failed requests</p>
    <DiagnosisGate v-else>
      <ul aria-label="Causes of failures">
        <li v-for="{ failure, problem, parts, showsAdvice } in rows" :key="failure.key">
          <button
            class="icon-button"
            aria-label="Trace of the first request"
            title="Trace of the first request"
            :aria-expanded="opened === failure.key"
            @click="opened = opened === failure.key ? undefined : failure.key"
          >
            <component :is="opened === failure.key ? ChevronDown : ChevronRight" :size="14" />
          </button>
          <div class="selectable">
            <p>
              <template v-for="(part, index) in parts" :key="index">
                <PodLink
                  v-if="links && part === failure.pod?.name"
                  v-bind="failure.pod"
                  :at="failure.firstAt - 1_000"
                />
                <a
                  v-else-if="links && failure.nodes?.includes(part)"
                  class="fact"
                  href="#"
                  @click.prevent="openNode(part)"
                  >{{ part }}</a
                >
                <b v-else-if="index === 1">{{ part }}</b>
                <template v-else>{{ part }}</template>
              </template>
            </p>
            <p v-if="problem && showsAdvice" class="second">
              <CauseText :text="prose`${problem.diagnosis.cause} `" />
              <a href="#" @click.prevent="navigation.go('problems', problem.id)">Open in Problems</a>
            </p>
            <p v-else-if="failure.fix && showsAdvice" class="second">Fix: {{ failure.fix }}</p>
            <template v-if="opened === failure.key">
              <p class="third">From {{ clockText(failure.firstAt) }} to {{ clockText(failure.lastAt + 1_000) }}</p>
              <ShowCallButton v-if="links && failure.call" :call-key="failure.call" />
              <ol v-else class="second fact">
                <li v-for="(step, index) in failure.trace" :key="index">{{ step }}</li>
              </ol>
            </template>
          </div>
        </li>
      </ul>
      <button v-if="failures.length > limit" class="button" @click="limit += pageSize">
        Show more ({{ failures.length - limit }} left)
      </button>
    </DiagnosisGate>
  </div>
</template>

<style scoped>
.failures {
  line-height: 1.35;
  overflow-wrap: anywhere;
}
ul > li {
  display: grid;
  grid-template-columns: 20px minmax(0, 1fr);
  margin-bottom: 6px;
}
.icon-button {
  width: 18px;
  height: 18px;
}
a {
  text-decoration: underline;
}
b {
  color: var(--danger);
}
ol {
  margin: 2px 0 0;
  padding-left: 24px;
}
</style>
