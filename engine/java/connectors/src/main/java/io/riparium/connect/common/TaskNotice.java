package io.riparium.connect.common;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes a task's notice as an MBean. Any thread. */
public final class TaskNotice implements TaskNoticeMBean {
    private static final Logger LOG = LoggerFactory.getLogger(TaskNotice.class);
    /** A task that is slow to stop can outlive the start of its successor, which takes over the name. */
    private static final Map<ObjectName, TaskNotice> OWNERS = new HashMap<>();

    private ObjectName name;
    private volatile String text;

    @Override
    public String getNotice() {
        return text;
    }

    void set(String notice) {
        text = notice;
    }

    void register(Settings settings) {
        synchronized (OWNERS) {
            try {
                name = new ObjectName("io.riparium.connect:type=task,connector="
                        + ObjectName.quote(settings.raw("name", "")) + ",task=" + settings.taskId());
                if (OWNERS.put(name, this) != null)
                    ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
                ManagementFactory.getPlatformMBeanServer().registerMBean(this, name);
            } catch (JMException e) {
                LOG.info("Cannot register the MBean {}", name, e);
            }
        }
    }

    void unregister() {
        synchronized (OWNERS) {
            try {
                if (OWNERS.remove(name, this))
                    ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
            } catch (JMException e) {
                LOG.info("Cannot unregister the MBean {}", name, e);
            }
        }
    }
}
