<script setup lang="ts">
import { computed, type CSSProperties } from 'vue'
import type { NamePiece } from './name-pieces.ts'
import { useHasNamesake, useNamePieces, useNamespacePieces } from './shown-names.ts'

/** A name that, where space is short, loses only what it shares with the other names on screen. */
const props = defineProps<{ name: string; namespace?: string | undefined }>()
const pieces = useNamePieces(() => props.name)
const isAmbiguous = useHasNamesake(() => props)
const namespacePieces = useNamespacePieces(() => (isAmbiguous.value ? props.namespace : undefined))

const slackOf = ({ text, kept }: NamePiece): number => text.length - kept - 1
/** It gives way first, so that a name is cut once wherever that is enough. */
const loosest = computed(() => pieces.value.toSorted((a, b) => slackOf(b) - slackOf(a))[0])
/** A namespace gives way before any of the name. */
function shrinkOf(piece: NamePiece): number {
  if (namespacePieces.value.includes(piece)) return 1e8
  return piece === loosest.value ? 1e4 : 1
}

/** The ellipsis takes one character, and rounding a little more. */
const styleOf = (piece: NamePiece): CSSProperties =>
  slackOf(piece) > 0 ? { '--kept': `${piece.kept + 1.2}ch`, flexShrink: shrinkOf(piece) } : { flex: 'none' }
</script>

<template>
  <span class="short-name">
    <span class="visually-hidden">{{ namespace ? `${namespace}/${name}` : name }}</span>
    <span class="pieces" aria-hidden="true">
      <template v-if="namespace && isAmbiguous">
        <span
          v-for="(piece, index) in namespacePieces"
          :key="index"
          class="namespace"
          :data-text="piece.text"
          :style="styleOf(piece)"
        />
        <span class="namespace slash" data-text="/" />
      </template>
      <span v-for="(piece, index) in pieces" :key="index" :data-text="piece.text" :style="styleOf(piece)" />
    </span>
    <span v-if="namespace && !isAmbiguous" class="namespace slash" aria-hidden="true" :data-text="`${namespace}/`" />
  </span>
</template>

<style scoped>
/* A namespace that tells nothing apart stands before the name if it fits whole, and otherwise wraps out of sight. */
.short-name {
  position: relative;
  display: inline-flex;
  flex-flow: row-reverse wrap;
  justify-content: flex-end;
  min-width: 0;
  max-width: 100%;
  max-height: 1lh;
  overflow: clip;
  white-space: pre;
}
.pieces {
  display: flex;
  /* If even the kept parts overflow, the start goes, because the closest names differ latest. */
  justify-content: flex-end;
  min-width: 0;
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
  min-width: var(--kept, auto);
  overflow: hidden;
  text-overflow: ellipsis;
}
/* In the text face, a short piece can be narrower than its kept characters, and would leave a gap. */
@supports (width: calc-size(auto, size)) {
  [data-text] {
    min-width: calc-size(max-content, min(size, var(--kept, 0px)));
  }
}
[data-text]::before {
  content: attr(data-text);
}
.namespace {
  color: var(--text-second);
  font-weight: 400;
}
.slash {
  flex: none;
}
</style>
