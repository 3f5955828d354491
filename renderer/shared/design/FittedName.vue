<script setup lang="ts">
import { computed, type CSSProperties } from 'vue'
import type { NamePiece } from './name-pieces.ts'
import { useNamePieces, useNamespacePieces } from './shown-names.ts'

/** A name that, where space is short, loses only what it shares with the other names on screen. */
const props = defineProps<{ name: string; namespace?: string | undefined }>()
const pieces = useNamePieces(() => props.name)
const namespacePieces = useNamespacePieces(() => props.namespace)

const slackOf = ({ text, kept }: NamePiece): number => text.length - kept - 1
/** It gives way first, so that a name is cut once wherever that is enough. */
const loosest = computed(() => pieces.value.toSorted((a, b) => slackOf(b) - slackOf(a))[0])

/** The ellipsis takes one character, and rounding a little more. */
const styleOf = (piece: NamePiece): CSSProperties =>
  slackOf(piece) > 0
    ? { minWidth: `${piece.kept + 1.2}ch`, flexShrink: piece === loosest.value ? 1e6 : 1 }
    : { flex: 'none' }
</script>

<template>
  <span class="short-name">
    <span class="visually-hidden">{{ namespace ? `${namespace}/${name}` : name }}</span>
    <template v-if="namespace">
      <span
        v-for="(piece, index) in namespacePieces"
        :key="index"
        class="namespace"
        aria-hidden="true"
        :data-text="piece.text"
        :style="styleOf(piece)"
      />
      <span class="namespace slash" aria-hidden="true" data-text="/" />
    </template>
    <span
      v-for="(piece, index) in pieces"
      :key="index"
      aria-hidden="true"
      :data-text="piece.text"
      :style="styleOf(piece)"
    />
  </span>
</template>

<style scoped>
.short-name {
  position: relative;
  display: inline-flex;
  /* If even the kept parts overflow, the start goes, because the closest names differ latest. */
  justify-content: flex-end;
  min-width: 0;
  max-width: 100%;
  overflow-x: clip;
  white-space: pre;
}
/* The whole text lies over the pieces, so that it is what is read, clicked and copied. */
.visually-hidden {
  inset: 0;
  width: auto;
  height: auto;
  clip-path: none;
  opacity: 0;
}
[data-text] {
  overflow: hidden;
  text-overflow: ellipsis;
}
[data-text]::before {
  content: attr(data-text);
}
[data-text]:last-child {
  margin-right: auto;
}
.namespace {
  color: var(--text-second);
  font-weight: 400;
}
.slash {
  flex: none;
}
</style>
