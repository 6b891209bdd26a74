// Draws the content of a panel with Grafana's components. State timelines are not in @grafana/ui, and are approximated.
import React, { useMemo } from 'react';
import {
  cacheFieldDisplayNames,
  FieldType,
  getDisplayValueAlignmentFactors,
  getFieldDisplayName,
  getFieldDisplayValues,
  ReducerID,
} from '@grafana/data';
import { BigValue, TimeSeries, useTheme2, VizRepeater } from '@grafana/ui';
import { TableNG } from '@grafana/ui/unstable';

export const isEmpty = (frames) => frames.every((frame) => frame.length === 0 || frame.fields.length === 0);

export function Inside({ panel, frames, view, annotations, width, height }) {
  const properties = { panel, frames, view, annotations, width, height };
  if (panel.type === 'stat') return <Stat {...properties} />;
  if (isEmpty(frames)) return <Nothing panel={panel} />;
  switch (panel.type) {
    case 'timeseries':
      return <Lines {...properties} />;
    case 'table':
      return <Cells {...properties} />;
    case 'state-timeline':
      return <Timeline {...properties} />;
    default:
      throw new Error(`nothing draws a ${panel.type}`);
  }
}

/** The placeholder for a panel without data, with Grafana's text. Timelines and merged tables ignore noValue. */
function Nothing({ panel }) {
  const ignoresText = panel.type === 'state-timeline' || (panel.type === 'table' && panel.targets.length > 1);
  return (
    <div
      data-part="nothing"
      style={{ display: 'flex', alignItems: 'center', justifyContent: 'center', height: '100%' }}
    >
      {(!ignoresText && panel.fieldConfig.defaults.noValue) || 'No data'}
    </div>
  );
}

function valuesOf({ panel, frames, view }, theme) {
  return getFieldDisplayValues({
    fieldConfig: panel.fieldConfig,
    reduceOptions: {
      ...panel.options.reduceOptions,
      calcs: panel.options.reduceOptions.calcs ?? [ReducerID.lastNotNull],
    },
    replaceVariables: view.replace,
    theme,
    data: frames,
    sparkline: panel.options.graphMode !== 'none',
    timeZone: 'utc',
  });
}

function Stat(properties) {
  const theme = useTheme2();
  const { panel, width, height } = properties;
  const { textMode, colorMode, graphMode, justifyMode, orientation, wideLayout, text } = panel.options;
  return (
    <VizRepeater
      getValues={() => valuesOf(properties, theme)}
      getAlignmentFactors={getDisplayValueAlignmentFactors}
      renderValue={({ value, width, height, count }) => (
        <BigValue
          value={count === 1 && textMode === 'auto' ? { ...value.display, title: '' } : value.display}
          {...{ width, height, count, theme, textMode, colorMode, graphMode, justifyMode, wideLayout, text }}
          sparkline={value.sparkline}
        />
      )}
      source={properties.frames}
      itemSpacing={3}
      renderCounter={0}
      autoGrid
      {...{ width, height, orientation }}
    />
  );
}

function Lines({ panel, frames, view, annotations, width, height }) {
  const theme = useTheme2();
  return (
    <TimeSeries
      frames={frames}
      structureRev={1}
      timeRange={view.timeRange}
      timeZone="utc"
      legend={panel.options.legend}
      options={panel.options}
      {...{ width, height }}
    >
      {(config) => {
        marks(config, annotations, theme);
        return null;
      }}
    </TimeSeries>
  );
}

/** Draws annotations on a plot. Grafana's own annotation plugin is not published. */
function marks(config, annotations, theme) {
  config.addHook('draw', (plot) => {
    for (const { at, end, color } of annotations) {
      const x = plot.valToPos(at, 'x', true);
      if (x < plot.bbox.left || x > plot.bbox.left + plot.bbox.width) continue;
      plot.ctx.save();
      plot.ctx.strokeStyle = theme.visualization.getColorByName(color);
      plot.ctx.setLineDash([4, 4]);
      plot.ctx.beginPath();
      plot.ctx.moveTo(x, plot.bbox.top);
      plot.ctx.lineTo(x, plot.bbox.top + plot.bbox.height);
      plot.ctx.stroke();
      plot.ctx.globalAlpha = 0.1;
      plot.ctx.fillStyle = plot.ctx.strokeStyle;
      plot.ctx.fillRect(x, plot.bbox.top, plot.valToPos(end, 'x', true) - x, plot.bbox.height);
      plot.ctx.restore();
    }
  });
}

function Cells({ panel, frames, view, width, height }) {
  useMemo(() => cacheFieldDisplayNames(frames), [frames]); // as Grafana's panel does
  return (
    <TableNG
      data={frames[panel.options.frameIndex ?? 0]}
      noHeader={!panel.options.showHeader}
      showTypeIcons={false}
      sortBy={panel.options.sortBy}
      cellHeight={panel.options.cellHeight}
      timeRange={view.timeRange}
      structureRev={1}
      enableVirtualization={false}
      getActions={() => []}
      {...{ width, height }}
    />
  );
}

/** A simplified state timeline: one row per series, and one box per period with a constant value. */
function Timeline({ panel, frames, view, width, height }) {
  const theme = useTheme2();
  if (panel.fieldConfig.defaults.color.mode === 'thresholds' && panel.options.mergeValues) {
    throw new Error(`${panel.title}: Grafana would show the labels of thresholds instead of the mappings`);
  }
  const names = Math.min(170, width / 3);
  const rows = frames.flatMap((frame) => {
    const time = frame.fields.find((field) => field.type === FieldType.time);
    return frame.fields
      .filter((field) => field !== time)
      .map((field) => ({ name: getFieldDisplayName(field, frame, frames), boxes: boxesOf(time, field, view) }));
  });
  const line = Math.min(36, height / Math.max(rows.length, 1));
  const scale = (at) => names + ((at - view.from) / (view.to - view.from)) * (width - names);
  return (
    <div
      style={{
        position: 'relative',
        width,
        height,
        fontSize: theme.typography.bodySmall.fontSize,
        overflow: 'hidden',
      }}
    >
      {rows.map(({ name, boxes }, row) => (
        <React.Fragment key={name}>
          <div
            data-part="name"
            style={{
              position: 'absolute',
              top: row * line,
              height: line,
              width: names - 8,
              lineHeight: `${line}px`,
              overflow: 'hidden',
              whiteSpace: 'nowrap',
              textOverflow: 'ellipsis',
            }}
          >
            {name}
          </div>
          {boxes.map(({ from, to, shown }) => {
            const wide = scale(to) - scale(from);
            const text = shown.text.length * 7 + 12 < wide ? shown.text : '';
            return (
              <div
                key={from}
                style={{
                  position: 'absolute',
                  top: row * line + 2,
                  height: line - 4,
                  left: scale(from),
                  width: wide,
                  lineHeight: `${line - 4}px`,
                  background: shown.color,
                  color: theme.colors.getContrastText(shown.color, 4.5),
                  paddingLeft: text ? 4 : 0,
                  boxSizing: 'border-box',
                  overflow: 'hidden',
                  whiteSpace: 'nowrap',
                }}
              >
                {text}
              </div>
            );
          })}
        </React.Fragment>
      ))}
    </div>
  );
}

function boxesOf(time, field, view) {
  const boxes = [];
  field.values.forEach((value, i) => {
    if (value === null || value === undefined) return;
    const [from, to] = [time.values[i], Math.min(time.values[i] + time.config.interval, view.to)];
    const last = boxes.at(-1);
    if (last && last.value === value && last.to >= from) last.to = to;
    else boxes.push({ from, to, value, shown: field.display(value) });
  });
  return boxes;
}
