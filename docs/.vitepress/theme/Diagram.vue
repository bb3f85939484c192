<script setup>
import { useData, withBase } from 'vitepress';
import { onMounted, ref, useId, watchEffect } from 'vue';

const props = defineProps({ source: String });
const { isDark } = useData();
const id = useId();
const svg = ref('');

onMounted(() => watchEffect(async () => {
  const theme = isDark.value ? 'dark' : 'neutral';
  const { default: mermaid } = await import(/* @vite-ignore */ withBase('/mermaid/index.mjs'));
  mermaid.initialize({ startOnLoad: false, theme });
  svg.value = (await mermaid.render(`${id}-${theme}`, decodeURIComponent(props.source))).svg;
}));
</script>

<template>
  <div class="diagram" v-html="svg" />
</template>

<style>
/* Mermaid measures its labels outside the page's text. */
.vp-doc .diagram p { line-height: inherit; }
</style>
