<script setup>
import { useData, withBase } from 'vitepress';
import { onMounted, onUnmounted, ref, useId, watchEffect } from 'vue';

const props = defineProps({ source: String });
const { isDark } = useData();
const id = useId();
const svg = ref('');
const figure = ref();
const pageWidth = ref(0);
const legibleWidth = ref(0);
const isFitted = ref(false);

/** Mermaid's labels have 14 or 16 px. A diagram that would shrink below this scale scrolls instead. */
const LEGIBLE_SCALE = 0.875;

onMounted(() => watchEffect(async () => {
  const theme = isDark.value ? 'dark' : 'neutral';
  const { default: mermaid } = await import(/* @vite-ignore */ withBase('/mermaid/index.mjs'));
  mermaid.initialize({ startOnLoad: false, theme });
  svg.value = (await mermaid.render(`${id}-${theme}`, decodeURIComponent(props.source))).svg;
  legibleWidth.value = LEGIBLE_SCALE * Number(/viewBox="\S+ \S+ (\S+)/.exec(svg.value)[1]);
}));

let resizes;
onMounted(() => {
  resizes = new ResizeObserver(([{ contentRect }]) => { pageWidth.value = contentRect.width; });
  resizes.observe(figure.value);
});
onUnmounted(() => resizes.disconnect());
</script>

<template>
  <figure ref="figure" class="diagram" :style="{ '--least-width': `${isFitted ? 0 : legibleWidth}px` }">
    <figcaption v-if="legibleWidth > pageWidth">
      <template v-if="!isFitted">This diagram scrolls sideways. </template>
      <button type="button" @click="isFitted = !isFitted">{{ isFitted ? 'Enlarge' : 'Fit to the page' }}</button>
    </figcaption>
    <div class="drawing" role="group" aria-label="Diagram" tabindex="0" v-html="svg" />
  </figure>
</template>

<style>
/* Mermaid measures its labels outside the page's text. */
.vp-doc .diagram p { line-height: inherit; }

.diagram { margin: 16px 0; }
.diagram .drawing { overflow-x: auto; }
.diagram svg { min-width: var(--least-width); }
.diagram figcaption { color: var(--vp-c-text-2); font-size: 14px; }
.diagram figcaption + .drawing { border: 1px solid var(--vp-c-divider); }
.diagram button { padding: 4px 0; color: var(--vp-c-brand-1); font: inherit; text-decoration: underline; }
</style>
