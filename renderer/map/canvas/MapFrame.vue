<template>
  <figure class="frame" tabindex="-1">
    <div><slot name="caption" /></div>
    <slot />
    <div v-if="$slots.bar" class="bar"><slot name="bar" /></div>
    <slot name="side" />
  </figure>
</template>

<style scoped>
.frame {
  position: relative;
  display: grid;
  grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
  height: 100%;
  margin: 0;
  outline: none;
  container-type: inline-size;
}
.bar {
  display: flex;
  align-items: center;
  gap: 6px;
  height: 32px;
  padding: 0 16px;
}
</style>
