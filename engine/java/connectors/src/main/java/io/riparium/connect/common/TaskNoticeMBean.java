package io.riparium.connect.common;

/** The JMX interface through which the worker extension reads a task's notice. */
public interface TaskNoticeMBean {
    /** Returns what the task is waiting for, or null. Any thread. */
    String getNotice();
}
